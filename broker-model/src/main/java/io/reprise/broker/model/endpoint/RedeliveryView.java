package io.reprise.broker.model.endpoint;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.AttributeProblem;
import io.reprise.broker.model.settings.AttributeType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@code maxRedelivery} and two attributes that the management API derives from it, {@code
 * redeliveryEnabled} and {@code maxRedeliveryCount}. Disabled means one delivery. A count of N ≥ 1 means N + 1
 * deliveries. Enabled with a count of 0 means no limit.
 */
final class RedeliveryView {
    static final String ENABLED = "redeliveryEnabled";
    static final String COUNT = "maxRedeliveryCount";

    private static final AttributeType.Flag ENABLED_TYPE = new AttributeType.Flag();
    private static final AttributeType.Whole COUNT_TYPE = new AttributeType.Whole(0, 255);

    private RedeliveryView() {}

    static boolean isDerivedAttribute(String attribute) {
        return attribute.equals(ENABLED) || attribute.equals(COUNT);
    }

    static boolean enabled(long maxRedelivery) {
        return maxRedelivery != 1;
    }

    static long count(long maxRedelivery) {
        return maxRedelivery <= 1 ? 0 : maxRedelivery - 1;
    }

    /** Returns {@code maxRedelivery} after a change; unchanged if neither derived attribute is set. */
    static long applyChange(long current, Map<String, ?> change, List<AttributeProblem> problems) {
        Boolean enabled = read(change, ENABLED, ENABLED_TYPE, problems);
        Long count = read(change, COUNT, COUNT_TYPE, problems);
        if (Boolean.FALSE.equals(enabled) && count != null && count > 0) {
            problems.add(
                    new AttributeProblem(ErrorCode.INVALID_PARAMETER, COUNT, count, "0 with " + ENABLED + " = false"));
        }
        return deliveries(current, enabled, count);
    }

    private static long deliveries(long current, @Nullable Boolean enabled, @Nullable Long count) {
        boolean redeliveryEnabled = enabled == null ? enabled(current) : enabled;
        if (count != null && count > 0) {
            return count + 1;
        }
        if (!redeliveryEnabled) {
            return 1;
        }
        return count != null || current == 1 ? 0 : current;
    }

    private static <T> @Nullable T read(
            Map<String, ?> change, String name, AttributeType<T> type, List<AttributeProblem> problems) {
        if (!change.containsKey(name)) {
            return null;
        }
        T value = type.read(change.get(name));
        if (value == null) {
            problems.add(new AttributeProblem(ErrorCode.INVALID_PARAMETER, name, change.get(name), type.allowed()));
        }
        return value;
    }
}
