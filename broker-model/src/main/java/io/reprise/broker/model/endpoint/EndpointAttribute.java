package io.reprise.broker.model.endpoint;

import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An endpoint setting declared in {@link EndpointAttributes}. It maps each endpoint kind to its {@link Attribute}; a
 * kind may have none. Immutable; compared by identity.
 */
public final class EndpointAttribute<T> {
    private final Declaration<T> declaration;
    private final Map<EndpointKind, Attribute<T>> byKind = new EnumMap<>(EndpointKind.class);

    EndpointAttribute(Declaration<T> declaration, Map<EndpointKind, AttributeList> lists) {
        this.declaration = declaration;
        lists.forEach((kind, list) -> {
            KindVariant<T> variant = declaration.variantFor(kind);
            if (variant != null) {
                byKind.put(
                        kind,
                        list.declare(
                                variant.name(),
                                variant.type(),
                                declaration.unit(),
                                variant.defaultValue(),
                                declaration.text()));
            }
        });
    }

    /** See {@link Attribute#since}. */
    EndpointAttribute<T> since(FormatLevel first) {
        byKind.values().forEach(attribute -> attribute.since(first));
        return this;
    }

    /** See {@link Attribute#unlimitedAtZero}. */
    EndpointAttribute<T> unlimitedAtZero() {
        byKind.values().forEach(Attribute::unlimitedAtZero);
        return this;
    }

    /** The attribute's name, type and default for one endpoint kind. */
    record KindVariant<T>(String name, AttributeType<T> type, T defaultValue) {}

    /**
     * The declaration of a setting for both endpoint kinds.
     *
     * @param onQueues null if queues do not have the attribute
     * @param onTopicEndpoints null if topic endpoints do not have the attribute
     * @param unit the unit of a numeric value; otherwise empty
     * @param text a one-sentence description
     */
    record Declaration<T>(
            String name,
            @Nullable KindVariant<T> onQueues,
            @Nullable KindVariant<T> onTopicEndpoints,
            T defaultValue,
            String unit,
            String text) {
        static <T> Declaration<T> of(String name, AttributeType<T> type, String unit, T defaultValue, String text) {
            KindVariant<T> same = new KindVariant<>(name, type, defaultValue);
            return new Declaration<>(name, same, same, defaultValue, unit, text);
        }

        Declaration<T> onTopicEndpoints(KindVariant<T> other) {
            return new Declaration<>(name, onQueues, other, defaultValue, unit, text);
        }

        Declaration<T> onQueuesOnly() {
            return new Declaration<>(name, onQueues, null, defaultValue, unit, text);
        }

        @Nullable
        KindVariant<T> variantFor(EndpointKind kind) {
            return kind == EndpointKind.QUEUE ? onQueues : onTopicEndpoints;
        }
    }

    /** Returns the attribute for an endpoint kind, or null if that kind does not have it. */
    public @Nullable Attribute<T> on(EndpointKind kind) {
        return byKind.get(kind);
    }

    /** Returns the attribute for an endpoint kind, which must have it. */
    public Attribute<T> required(EndpointKind kind) {
        return Objects.requireNonNull(on(kind), () -> "a " + kind.text() + " has no " + this);
    }

    /** Returns the value used for an endpoint kind that does not have the attribute. */
    T defaultValue() {
        return declaration.defaultValue();
    }

    /** Returns a one-sentence description. */
    public String text() {
        return declaration.text();
    }

    /** Returns the JSON name for queues. */
    @Override
    public String toString() {
        return declaration.name();
    }
}
