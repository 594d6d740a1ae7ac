package io.reprise.broker.model.endpoint;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeProblem;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.settings.InvalidSettingsException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies a JSON object to an endpoint's settings. It validates every attribute, including derived ones and those
 * accepted only for compatibility, and reports all problems together. An instance is used once, by one thread.
 */
final class SettingsChange {
    private final EndpointKind kind;
    private final Map<String, ?> change;
    private final List<AttributeProblem> problems = new ArrayList<>();

    SettingsChange(EndpointKind kind, Map<String, ?> change) {
        this.kind = kind;
        this.change = change;
    }

    /** Returns the values after the change, or throws {@link InvalidSettingsException}. */
    AttributeValues applyTo(AttributeValues values) {
        Map<String, @Nullable Object> directAttributes = new LinkedHashMap<>(change);
        directAttributes.keySet().removeIf(RedeliveryView::isDerivedAttribute);
        if (change.containsKey(EndpointAttributes.MAX_SPOOL_USAGE.required(kind).name())) {
            // Otherwise an earlier exact quota would hide the new one.
            directAttributes.putIfAbsent(EndpointAttributes.MAX_SPOOL_BYTES.toString(), 0);
        }
        AttributeValues changed = withRedeliveryView(values.with(directAttributes, problems));
        if (!problems.isEmpty()) {
            throw new InvalidSettingsException(kind.text(), problems);
        }
        return changed;
    }

    private AttributeValues withRedeliveryView(AttributeValues values) {
        Attribute<Long> attribute = EndpointAttributes.MAX_REDELIVERY.required(kind);
        long current = values.get(attribute);
        long implied = RedeliveryView.applyChange(current, change, problems);
        if (implied == current) {
            // A count chooses the limit, even if it is the current one.
            return change.containsKey(RedeliveryView.COUNT) ? values.with(attribute, current) : values;
        }
        if (!change.containsKey(attribute.name())) {
            return values.with(attribute, implied);
        }
        problems.add(new AttributeProblem(
                ErrorCode.INVALID_PARAMETER,
                attribute.name(),
                current,
                implied + ", as implied by " + RedeliveryView.ENABLED + " and " + RedeliveryView.COUNT));
        return values;
    }
}
