package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.RetryDefaults;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The retry defaults that an existing endpoint lacks. Values that somebody has set stay. So does the absence of a delivery limit, because
 * the broker has not always recorded whether that was chosen, and a new limit would dead-letter messages.
 *
 * @param limit its present {@code maxRedelivery}
 */
public record MissingDefaults(Endpoint endpoint, long limit, Map<String, Object> attributes) {
    private static final String LIMIT = "maxRedelivery";

    /** Examines the durable endpoints of a VPN that have a dead message queue and no redelivery delay. */
    public static List<MissingDefaults> find(Semp semp, RetryDefaults defaults) {
        return Stream.of(Endpoint.Kind.values())
                .flatMap(kind -> candidates(semp, kind))
                .map(endpoint -> of(endpoint, semp.list(endpoint.path() + "/settings"), defaults))
                .filter(missing -> !missing.attributes.isEmpty())
                .toList();
    }

    private static Stream<Endpoint> candidates(Semp semp, Endpoint.Kind kind) {
        return semp.list("/" + kind.collection).stream()
                .filter(row -> !Fields.text(row, "deadMsgQueue").isEmpty() && !row.getBoolean("redeliveryDelayEnabled"))
                .map(row -> new Endpoint(kind, Fields.text(row, kind.nameField)))
                .filter(endpoint -> !endpoint.name().startsWith("#"));
    }

    private static MissingDefaults of(Endpoint endpoint, List<JsonObject> settings, RetryDefaults defaults) {
        Map<String, Object> attributes = defaults.endpointAttributes(endpoint.name());
        long limit = 0;
        for (JsonObject setting : settings) {
            String name = Fields.text(setting, "settingName");
            String value = Fields.text(setting, "settingValue");
            if (name.equals(LIMIT)) {
                limit = Long.parseLong(value);
            }
            if (!isBuiltIn(name, Fields.text(setting, "settingSource"), value)
                    || value.equals(String.valueOf(attributes.get(name)))) {
                attributes.remove(name);
            }
        }
        if (limit == 0) {
            attributes.remove(LIMIT);
        }
        return new MissingDefaults(endpoint, limit, attributes);
    }

    private static boolean isBuiltIn(String name, String source, String value) {
        return switch (source) {
            case "default", "declaration" -> true;
            case "creation" ->
                value.equals(Integer.toString(EndpointSettings.STANDARD_DELIVERIES))
                        || EndpointSettings.formerDefaults(EndpointKind.QUEUE).containsKey(name);
            default -> false;
        };
    }

    public void apply(Semp semp) {
        semp.change(endpoint.path(), attributes);
    }

    /** Names the endpoint, and says what becomes of its limit and its other attributes. */
    public String describe() {
        String others = attributes.entrySet().stream()
                .filter(attribute -> !attribute.getKey().equals(LIMIT))
                .map(attribute -> attribute.getKey() + "=" + attribute.getValue())
                .collect(Collectors.joining(", "));
        return endpoint.describe() + ". " + describeLimit() + (others.isEmpty() ? "" : " It gets " + others + ".");
    }

    private String describeLimit() {
        if (limit == 0) {
            return "It has no delivery limit, which may be intended; set " + LIMIT + " to give it one.";
        }
        return "Its delivery limit "
                + (attributes.containsKey(LIMIT)
                        ? "goes from " + limit + " to " + attributes.get(LIMIT)
                        : "stays " + limit)
                + ".";
    }
}
