package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.web.request.JsonFields;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options of a new consumer. An option named like an endpoint attribute overrides that attribute for this consumer.
 * The display name may be empty. The consumer is closed after {@code idleTimeout} without a request.
 */
record ConsumerOptions(
        String clientName, String selector, Prefetch prefetch, RedeliveryOverride redelivery, Duration idleTimeout) {
    static final Duration MIN_IDLE = Duration.ofSeconds(1);
    static final Duration MAX_IDLE = Duration.ofHours(1);
    static final Duration DEFAULT_IDLE = Duration.ofMinutes(1);

    private static final String CLIENT_NAME = "clientName";
    private static final String SELECTOR = "selector";
    private static final String IDLE_TIMEOUT = "idleTimeout";

    /** Parses an optional JSON body, or throws INVALID_PARAMETER with all validation errors. */
    static ConsumerOptions read(UriInfo uri, InputStream json, EndpointKind kind) {
        JsonFields fields = JsonFields.ofBody(uri, json, names(kind));
        ConsumerOptions options = new ConsumerOptions(
                fields.text(CLIENT_NAME, "text").orElse(""),
                fields.text(SELECTOR, "a message selector, or absent for all messages")
                        .orElse(""),
                value(fields, kind, EndpointAttributes.PREFETCH).orElse(Prefetch.INHERIT),
                new RedeliveryOverride(
                        value(fields, kind, EndpointAttributes.MAX_REDELIVERY).map(Math::toIntExact),
                        value(fields, kind, EndpointAttributes.REDELIVERY_DELAY_ENABLED),
                        value(fields, kind, EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL),
                        value(fields, kind, EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL),
                        value(fields, kind, EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER)
                                .map(Math::toIntExact)),
                fields.duration(IDLE_TIMEOUT, MIN_IDLE, MAX_IDLE).orElse(DEFAULT_IDLE));
        fields.problems().throwIfAny();
        return options;
    }

    private static <T> Optional<T> value(JsonFields fields, EndpointKind kind, EndpointAttribute<T> attribute) {
        Attribute<T> declared = attribute.required(kind);
        return fields.read(declared.name(), declared.allowed(), declared::read);
    }

    private static Set<String> names(EndpointKind kind) {
        Stream<EndpointAttribute<?>> attributes = Stream.of(
                EndpointAttributes.PREFETCH,
                EndpointAttributes.MAX_REDELIVERY,
                EndpointAttributes.REDELIVERY_DELAY_ENABLED,
                EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL,
                EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL,
                EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER);
        return Stream.concat(
                        Stream.of(CLIENT_NAME, SELECTOR, IDLE_TIMEOUT),
                        attributes.map(attribute -> attribute.required(kind).name()))
                .collect(Collectors.toUnmodifiableSet());
    }

    BindRequest bindRequest(EndpointKind kind, String endpoint, String defaultClientName) {
        return new BindRequest(
                        kind,
                        endpoint,
                        clientName.isEmpty() ? defaultClientName : clientName,
                        selector,
                        prefetch,
                        redelivery)
                .asHttpConsumer();
    }
}
