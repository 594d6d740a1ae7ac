package io.reprise.broker.web.management.object;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.push.RestConsumerAttributes;
import io.reprise.broker.model.push.RestDeliveryPointAttributes;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.management.StatisticsAttributes;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempCall;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PathParam;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The path and headers of a request for a VPN's named objects. JAX-RS creates one per request. */
public final class ObjectCall extends VpnCall {
    /** The syntax prefix of a topic name in a SEMP path, as in {@code smf,orders%2F%3E}. */
    private static final String SYNTAX_PREFIX = ObjectKind.SYNTAX + ",";

    @PathParam("owner")
    private @Nullable String owner;

    @PathParam("collection")
    private String collection = "";

    @PathParam("name")
    private @Nullable String segment;

    public ObjectKind kind() {
        return Arrays.stream(ObjectKind.values())
                .filter(kind -> kind.collection().equals(collection))
                .findFirst()
                .orElseThrow(NotFoundException::new);
    }

    /** Returns the name of the collection's parent object, or an empty string for a top-level collection. */
    String owner() {
        return owner == null ? "" : owner;
    }

    ObjectName name() {
        String name = segment == null ? "" : segment;
        if (kind().syntaxAttribute().isEmpty()) {
            return objectName(name);
        }
        if (!name.startsWith(SYNTAX_PREFIX)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    kind().text() + " in the path",
                    "'" + name + "'",
                    "the syntax and the topic, separated by a comma: " + SYNTAX_PREFIX + "<topic>");
        }
        return objectName(name.substring(SYNTAX_PREFIX.length()));
    }

    ObjectName objectName(String name) {
        return new ObjectName(kind(), owner(), name);
    }

    /** Returns the object, or throws NOT_FOUND. */
    ObjectView requireObject(VpnObjects objects) {
        return objects.find(name()).orElseThrow(() -> notFound(name()));
    }

    /** Throws NOT_FOUND if the collection's parent object does not exist. */
    void requireOwner(VpnObjects objects) {
        if (kind().parent().isPresent() && objects.find(objectName("").owner()).isEmpty()) {
            throw notFound(objectName("").owner());
        }
    }

    private BrokerException notFound(ObjectName name) {
        return new BrokerException(ErrorCode.NOT_FOUND, name.label() + " of VPN '" + vpn() + "' does not exist");
    }

    Preconditions preconditions() {
        return preconditions(name().label() + " of VPN '" + vpn() + "'");
    }

    /** Returns the attributes that the path and the kind determine. A body may repeat them but cannot change them. */
    Map<String, String> fixedNames() {
        Map<String, String> names = new LinkedHashMap<>();
        names.put(VpnCall.VPN_NAME, vpn());
        kind().parent().ifPresent(parent -> names.put(parent.nameAttribute(), owner()));
        if (!kind().syntaxAttribute().isEmpty()) {
            names.put(kind().syntaxAttribute(), ObjectKind.SYNTAX);
        }
        return names;
    }

    public Columns columns(String api) {
        return columns(kind(), api).andTypesOf(semp().sempDefaults(kind().text()));
    }

    /** Returns the columns of a kind: names, settings and, in the {@code monitor} API, any delivery statistics. */
    public static Columns columns(ObjectKind kind, String api) {
        Columns configured = columns(kind);
        return hasStatistics(kind, api)
                ? configured.andComponentsOf(PushStatistics.class).and("state", String.class)
                : configured;
    }

    public static boolean hasStatistics(ObjectKind kind, String api) {
        return api.equals("monitor") && kind.isPushing();
    }

    private static Columns columns(ObjectKind kind) {
        Columns result = Columns.none().and(VpnCall.VPN_NAME, String.class);
        if (kind.parent().isPresent()) {
            result = result.and(kind.parent().get().nameAttribute(), String.class);
        }
        if (!kind.syntaxAttribute().isEmpty()) {
            result = result.and(kind.syntaxAttribute(), String.class);
        }
        return result.and(kind.nameAttribute(), String.class)
                .andTypesOf(kind.attributes().defaults().toMap());
    }

    Row row(ObjectView view, String api, BrokerSpi broker) {
        Map<String, Object> attributes = new LinkedHashMap<>(fixedNames());
        attributes.put(kind().nameAttribute(), view.name().name());
        attributes.putAll(view.values().toMap());
        attributes.putAll(semp().sempDefaults(kind().text()));
        if (hasStatistics(kind(), api)) {
            PushStatistics statistics = broker.cluster().pushStatistics(vpn(), view.name());
            StatisticsAttributes.addTo(attributes, statistics);
            attributes.put("state", pushState(view, statistics, broker));
        }
        return new Row(view.name().name(), attributes, SempCall.links(link(api, view.name()), childCollections()));
    }

    private String pushState(ObjectView view, PushStatistics statistics, BrokerSpi broker) {
        ObjectView point = kind() == ObjectKind.REST_DELIVERY_POINT
                ? view
                : broker.administration(vpn())
                        .objects()
                        .find(view.name().owner())
                        .orElseThrow(() -> notFound(view.name().owner()));
        if (!point.values().get(RestDeliveryPointAttributes.ENABLED)
                || (kind() == ObjectKind.REST_CONSUMER && !view.values().get(RestConsumerAttributes.ENABLED))) {
            return "disabled";
        }
        if (point.values().get(RestDeliveryPointAttributes.PAUSED)) {
            return "paused";
        }
        return statistics.up() ? "up" : statistics.failingSince() == 0 ? "down" : "failing";
    }

    private List<String> childCollections() {
        return kind().children().stream().map(ObjectKind::collection).toList();
    }

    private String link(String api, ObjectName name) {
        List<String> path = new ArrayList<>(List.of(api, "msgVpns", vpn()));
        kind().parent().ifPresent(parent -> path.addAll(List.of(parent.collection(), owner())));
        path.add(kind().collection());
        String collectionLink = semp().link(path.toArray(String[]::new));
        String prefix = kind().syntaxAttribute().isEmpty() ? "" : SYNTAX_PREFIX;
        return collectionLink + "/" + prefix + SempCall.encode(name.name());
    }
}
