package io.reprise.broker.engine.selector;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.selector.Equality;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the consumers whose selectors match a message. A selector that requires an equality is evaluated only for messages that have
 * the value; any other is evaluated for all. Immutable and thread-safe.
 */
public final class SelectorIndex<C> {
    private final Function<C, Selector> selectorOf;
    private final Map<Equality, List<C>> byEquality = new HashMap<>();
    private final Map<String, Set<C>> byField = new HashMap<>();
    private final List<C> unindexed = new ArrayList<>();

    public SelectorIndex(Collection<C> consumers, Function<C, Selector> selectorOf) {
        this.selectorOf = selectorOf;
        Map<C, List<Set<Equality>>> requirements = new HashMap<>();
        Map<Equality, Integer> uses = new HashMap<>();
        for (C consumer : consumers) {
            requirements
                    .computeIfAbsent(consumer, each -> selectorOf.apply(each).requirements())
                    .forEach(choices -> choices.forEach(equality -> uses.merge(equality, 1, Integer::sum)));
        }
        // For a selector such as region = 'eu' AND tenant = 'a', index the condition that the fewest selectors share,
        // because it excludes the most.
        Comparator<Set<Equality>> rarest = Comparator.comparingInt(choices -> choices.stream()
                .mapToInt(each -> uses.getOrDefault(each, 0))
                .max()
                .orElse(0));
        requirements.forEach((consumer, all) -> all.stream()
                .min(rarest)
                .ifPresentOrElse(choices -> add(consumer, choices), () -> unindexed.add(consumer)));
    }

    private void add(C consumer, Set<Equality> choices) {
        for (Equality equality : choices) {
            byEquality.computeIfAbsent(equality, none -> new ArrayList<>(1)).add(consumer);
            byField.computeIfAbsent(equality.field(), none -> new LinkedHashSet<>())
                    .add(consumer);
        }
    }

    /** Takes the arguments of {@link Selector#matches(ArrivedMessage, int, DeadLetter)}. */
    public Set<C> matching(ArrivedMessage message, int deliveryCount, @Nullable DeadLetter deadLetter) {
        Set<C> matching = new LinkedHashSet<>();
        Consumer<C> test = consumer -> {
            if (selectorOf.apply(consumer).matches(message, deliveryCount, deadLetter)) {
                matching.add(consumer);
            }
        };
        unindexed.forEach(test);
        MessageFields fields = new MessageFields(message, deliveryCount, deadLetter);
        byField.forEach((field, all) -> {
            Object value = fields.value(field);
            if (value instanceof Float) {
                all.forEach(test); // A float equals every whole number that rounds to it, so it cannot be looked up.
            } else if (value != null) {
                byEquality.getOrDefault(new Equality(field, value), List.of()).forEach(test);
            }
        });
        return matching;
    }
}
