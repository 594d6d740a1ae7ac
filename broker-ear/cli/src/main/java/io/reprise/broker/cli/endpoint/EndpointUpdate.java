package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.definition.Losses;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.Quantities;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of a queue or topic endpoint that a user gives with {@code --set}. */
record EndpointUpdate(Endpoint endpoint, Map<String, String> settings) {
    void apply(Session session) {
        Map<String, Object> attributes = attributes();
        JsonObject before = session.semp().config(endpoint.path());
        Losses.review(session, endpoint.kind().collection, attributes, false);
        JsonObject after = session.semp().change(endpoint.path(), attributes);
        // One setting can replace another, as a quota in MB does an exact one. Aliases would repeat a change.
        String changes = after.keySet().stream()
                .filter(key -> settings.containsKey(key) || declared(key).isPresent())
                .filter(key -> !Fields.text(before, key).equals(Fields.text(after, key)))
                .map(key -> key + ": " + Fields.text(before, key) + " -> " + Fields.text(after, key))
                .collect(Collectors.joining(", "));
        session.print(
                after,
                changes.isEmpty()
                        ? capitalized(endpoint.describe()) + " already has these settings."
                        : "Changed " + endpoint.describe() + ". " + changes);
        if (Boolean.TRUE.equals(attributes.get("egressEnabled")) && after.getBoolean("ingressEnabled")) {
            warnIfStillStopped(session);
        }
    }

    /** A recovery or a backup's pause stops delivery whatever the settings are. */
    private void warnIfStillStopped(Session session) {
        try {
            JsonObject state = session.semp().monitor(endpoint.path());
            if (Fields.text(state, "condition").equals("disabled")) {
                session.terminal().note("Warning: Delivery has not resumed. " + Fields.text(state, "conditionReason"));
            }
        } catch (CommandFailure failure) {
            session.terminal().note("Cannot check that delivery has resumed: " + failure.getMessage());
        }
    }

    /** Returns the settings with the types of the management API, and the endpoint's name. */
    Map<String, Object> attributes() {
        Map<String, Object> attributes = new HashMap<>();
        settings.forEach((attribute, value) -> attributes.put(attribute, typed(attribute, value)));
        if (attributes.put(endpoint.kind().nameField, endpoint.name()) != null) {
            throw ExitCode.USAGE.failure("The name is the command's argument and cannot be given with --set.");
        }
        return attributes;
    }

    private Optional<Attribute<?>> declared(String name) {
        return EndpointAttributes.ALL.stream()
                .<Attribute<?>>flatMap(each -> Stream.ofNullable(
                        each.on(EndpointKind.valueOf(endpoint.kind().name()))))
                .filter(attribute -> attribute.name().equals(name))
                .findFirst();
    }

    private Object typed(String attribute, String value) {
        Optional<Attribute<?>> quantity = declared(attribute).filter(known -> known.isQuantity(value));
        if (quantity.isPresent()) {
            try {
                return Quantities.in(quantity.get().unit(), value);
            } catch (IllegalArgumentException invalid) {
                throw ExitCode.USAGE.failure(attribute + ": " + invalid.getMessage());
            }
        }
        // A name or a selector may look like a number or a flag.
        if (declared(attribute).filter(known -> known.read(value) != null).isPresent()) {
            return value;
        }

        if (value.matches("(?i)true|false")) {
            return Boolean.valueOf(value);
        }
        return value.matches("-?\\d{1,18}") ? Long.valueOf(value) : value;
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
