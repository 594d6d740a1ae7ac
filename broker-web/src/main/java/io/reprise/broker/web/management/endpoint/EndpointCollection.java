package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.semp.Columns;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The management API's names for a kind of endpoint: its path segment and its name attribute. */
public enum EndpointCollection {
    QUEUES("queues", "queueName", EndpointKind.QUEUE),
    TOPIC_ENDPOINTS("topicEndpoints", "topicEndpointName", EndpointKind.TOPIC_ENDPOINT);

    private static final Function<EndpointCollection, Columns> SETTINGS =
            precomputed(EndpointCollection::settingColumns);

    private final String segment;
    private final String nameAttribute;
    private final EndpointKind kind;

    EndpointCollection(String segment, String nameAttribute, EndpointKind kind) {
        this.segment = segment;
        this.nameAttribute = nameAttribute;
        this.kind = kind;
    }

    /** Returns the collection for a path segment that has already matched the resource's pattern. */
    static EndpointCollection ofSegment(String segment) {
        return segment.equals(QUEUES.segment) ? QUEUES : TOPIC_ENDPOINTS;
    }

    /** Creates a value for each collection. */
    public static <T> Function<EndpointCollection, T> precomputed(Function<EndpointCollection, T> create) {
        T queues = create.apply(QUEUES);
        T topicEndpoints = create.apply(TOPIC_ENDPOINTS);
        return collection -> collection == QUEUES ? queues : topicEndpoints;
    }

    public String segment() {
        return segment;
    }

    public String nameAttribute() {
        return nameAttribute;
    }

    public EndpointKind kind() {
        return kind;
    }

    /** Returns the columns of an endpoint's configuration: names first, then settings. */
    public Columns columns() {
        return Columns.none()
                .and(VpnCall.VPN_NAME, String.class)
                .and(nameAttribute, String.class)
                .and(SETTINGS.apply(this));
    }

    Set<String> settingNames() {
        return SETTINGS.apply(this).names();
    }

    private Columns settingColumns() {
        Map<String, Class<?>> types = new LinkedHashMap<>();
        EndpointSettings.defaults(kind).toMap().forEach((name, value) -> types.put(name, typeOf(name, value)));
        return new Columns(types);
    }

    /** {@code prefetch} is the only attribute that can be either a number or a keyword. */
    private static Class<?> typeOf(String name, Object value) {
        return name.equals("prefetch") ? Object.class : value.getClass();
    }
}
