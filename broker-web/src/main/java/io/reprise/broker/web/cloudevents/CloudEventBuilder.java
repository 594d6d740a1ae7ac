package io.reprise.broker.web.cloudevents;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.request.Problems;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Collects the attributes of a CloudEvent, and adds validation errors to {@link Problems}. Not thread-safe. */
final class CloudEventBuilder {
    private final UnaryOperator<String> label;
    private final Problems problems;
    private final Map<String, String> attributes = new LinkedHashMap<>();

    /** {@code label} maps an attribute's name to its name in error messages, such as that of the header. */
    CloudEventBuilder(UnaryOperator<String> label, Problems problems) {
        this.label = label;
        this.problems = problems;
    }

    Problems problems() {
        return problems;
    }

    String label(String name) {
        return label.apply(name);
    }

    void add(String name, String value) {
        AttributeRule.findViolation(name, value)
                .ifPresent(allowed -> problems.addInvalid(label.apply(name), "'" + value + "'", allowed));
        attributes.put(name, value);
    }

    boolean isEmpty() {
        return attributes.isEmpty();
    }

    Map<String, String> attributes() {
        return attributes;
    }

    /** Checks the required attributes and returns the event, which is valid if no problems were recorded. */
    CloudEvent build() {
        for (String name : CloudEvent.REQUIRED) {
            if (!attributes.containsKey(name)) {
                problems.add(
                        ErrorCode.MISSING_PARAMETER,
                        label.apply(name) + " is missing; an event requires " + CloudEvent.REQUIRED);
            }
        }
        return new CloudEvent(attributes);
    }
}
