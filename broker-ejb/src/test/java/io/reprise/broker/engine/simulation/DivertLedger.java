package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The diverts and endpoint selectors of a trace. They are fixed at its start, because a running replay follows their changes. */
final class DivertLedger {
    private static final List<String> TOPICS =
            List.of("t/0", "t/1", TopicName.QUEUE_PREFIX + "a", TopicName.QUEUE_PREFIX + "b");
    private static final String SELECTOR = "k <> 1";

    private final Ledger ledger;
    private final List<Divert> diverts = new ArrayList<>();

    DivertLedger(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Draws diverts, a selector and expiry queues. No cycles arise, because each divert leads to a later one of the topics. */
    static List<Step> setUp(RandomChoices choices, List<String> endpoints) {
        List<Step> steps = new ArrayList<>();
        for (int from = 0; from < TOPICS.size(); from++) {
            for (int to = from + 1; to < TOPICS.size(); to++) {
                if (choices.sometimes("diverts", 25)) {
                    steps.add(new Divert(
                            TOPICS.get(from), TOPICS.get(to), choices.pick("", SELECTOR), choices.percent(40)));
                }
            }
        }
        if (choices.sometimes("diverts", 50)) {
            steps.add(new EndpointSteps.Configure(
                    endpoints.get(choices.below(endpoints.size())), Map.of("selector", SELECTOR)));
        }
        for (String name : endpoints) {
            if (choices.sometimes("expiry queues", 60)) {
                steps.add(new EndpointSteps.Configure(
                        name, Map.of("expiryMsgQueue", Ledger.PARK, "defaultTtl", choices.pick(0, 1_500))));
            }
        }
        return steps;
    }

    record Divert(String source, String target, String selector, boolean exclusive) implements Step {
        @Override
        public void apply(World world) {
            List<Divert> known = world.ledger.diverts.diverts;
            Map<String, ?> attributes = Map.of(
                    "enabled",
                    true,
                    "sourceTopic",
                    source,
                    "targetTopic",
                    target,
                    "selector",
                    selector,
                    "exclusive",
                    exclusive);
            world.administration()
                    .objects()
                    .create(
                            ObjectName.of(ObjectKind.DIVERT, "d" + known.size()),
                            DivertAttributes.ALL.defaults().with(attributes));
            known.add(this);
        }
    }

    static boolean selects(String selector, Send send) {
        return selector.isEmpty() || send.key() != 1;
    }

    /** Returns the topics whose endpoints must get the message. */
    List<TopicName> destinations(Send send) {
        return exists(send.topic())
                ? from(send.topic(), send).map(TopicName::of).toList()
                : List.of();
    }

    private Stream<String> from(String topic, Send send) {
        Map<Boolean, List<Divert>> byExclusive = diverts.stream()
                .filter(divert ->
                        divert.source().equals(topic) && exists(divert.target()) && selects(divert.selector(), send))
                .collect(Collectors.partitioningBy(Divert::exclusive));
        List<Divert> exclusive = byExclusive.getOrDefault(true, List.of());
        return exclusive.isEmpty()
                ? Stream.concat(
                        Stream.of(topic),
                        byExclusive.getOrDefault(false, List.of()).stream()
                                .flatMap(divert -> from(divert.target(), send)))
                : exclusive.stream().flatMap(divert -> from(divert.target(), send));
    }

    private boolean exists(String topic) {
        TopicName name = TopicName.of(topic);
        return !name.isQueueTopic() || ledger.endpoint(name.queueName()).isPresent();
    }
}
