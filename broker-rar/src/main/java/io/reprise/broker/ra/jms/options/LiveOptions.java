package io.reprise.broker.ra.jms.options;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Parses the destination options that make a consumer a live subscriber. Not thread-safe. */
final class LiveOptions {
    static final List<String> NAMES = List.of(
            LiveSubscriptionSpec.TOPIC_DELIVERY,
            LiveSubscriptionSpec.SNAPSHOT,
            LiveSubscriptionSpec.HISTORY,
            LiveSubscriptionSpec.CONFLATE,
            LiveSubscriptionSpec.EPOCH,
            LiveSubscriptionSpec.SEQ);

    private final Map<String, String> options;
    /** Creates the exception from the actual and the allowed value. */
    private final BiFunction<String, String, RuntimeException> errorFactory;

    private LiveOptions(Map<String, String> options, BiFunction<String, String, RuntimeException> errorFactory) {
        this.options = options;
        this.errorFactory = errorFactory;
    }

    /**
     * Returns the requested live subscription. The result is empty if no live option is given, or if guaranteed
     * delivery is requested.
     */
    static Optional<LiveSubscriptionSpec> read(
            Map<String, String> options, BiFunction<String, String, RuntimeException> errorFactory) {
        return NAMES.stream().anyMatch(options::containsKey)
                ? new LiveOptions(options, errorFactory).read()
                : Optional.empty();
    }

    private Optional<LiveSubscriptionSpec> read() {
        boolean direct = isDirect();
        boolean snapshot = flag(LiveSubscriptionSpec.SNAPSHOT, true);
        int history = (int) number(LiveSubscriptionSpec.HISTORY, Integer.MAX_VALUE);
        Duration conflation = Duration.ofMillis(number(LiveSubscriptionSpec.CONFLATE, Integer.MAX_VALUE));
        Optional<SubjectPosition> position = position();
        if (!direct) {
            return Optional.empty();
        }
        if (!snapshot && (history > 0 || position.isPresent())) {
            throw errorFactory.apply(
                    LiveSubscriptionSpec.SNAPSHOT + "=false with " + LiveSubscriptionSpec.HISTORY + " or "
                            + LiveSubscriptionSpec.EPOCH,
                    "one of them");
        }
        if (history > 0 && position.isPresent()) {
            throw errorFactory.apply(
                    LiveSubscriptionSpec.HISTORY + " with " + LiveSubscriptionSpec.EPOCH, "one of them");
        }
        LiveSubscriptionSpec withoutPosition = LiveSubscriptionSpec.of(history, snapshot, conflation);
        return Optional.of(
                position.map(after -> new LiveSubscriptionSpec(new LiveStart.AfterPosition(after), conflation))
                        .orElse(withoutPosition));
    }

    private boolean isDirect() {
        String mode = options.get(LiveSubscriptionSpec.TOPIC_DELIVERY);
        if (mode == null || mode.equals(LiveSubscriptionSpec.DIRECT)) {
            return true;
        }
        if (!mode.equals(LiveSubscriptionSpec.GUARANTEED)) {
            throw invalidValue(
                    LiveSubscriptionSpec.TOPIC_DELIVERY,
                    mode,
                    LiveSubscriptionSpec.GUARANTEED + ", " + LiveSubscriptionSpec.DIRECT);
        }
        if (options.keySet().stream()
                .anyMatch(name -> NAMES.contains(name) && !name.equals(LiveSubscriptionSpec.TOPIC_DELIVERY))) {
            throw errorFactory.apply(
                    LiveSubscriptionSpec.TOPIC_DELIVERY + "=" + mode + " with options for live subscribers",
                    "one of them");
        }
        return false;
    }

    private Optional<SubjectPosition> position() {
        String epoch = options.get(LiveSubscriptionSpec.EPOCH);
        String seq = options.get(LiveSubscriptionSpec.SEQ);
        if ((epoch == null) != (seq == null)) {
            throw errorFactory.apply(
                    (epoch == null ? LiveSubscriptionSpec.EPOCH : LiveSubscriptionSpec.SEQ) + " is missing",
                    LiveSubscriptionSpec.EPOCH + " with " + LiveSubscriptionSpec.SEQ);
        }
        return epoch == null
                ? Optional.empty()
                : Optional.of(new SubjectPosition(
                        number(LiveSubscriptionSpec.EPOCH, Long.MAX_VALUE),
                        number(LiveSubscriptionSpec.SEQ, Long.MAX_VALUE)));
    }

    private boolean flag(String name, boolean defaultValue) {
        String value = options.get(name);
        if (value == null) {
            return defaultValue;
        }
        if (!value.equals("true") && !value.equals("false")) {
            throw invalidValue(name, value, "true, false");
        }
        return value.equals("true");
    }

    /** Returns a numeric option, or 0 if it is absent. */
    private long number(String name, long max) {
        String value = options.get(name);
        if (value == null) {
            return 0;
        }
        Long number = wholeNumber(value);
        if (number == null || number < 0 || number > max) {
            throw invalidValue(name, value, "0–" + max);
        }
        return number;
    }

    private static @Nullable Long wholeNumber(String value) {
        try {
            return Long.valueOf(value);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private RuntimeException invalidValue(String name, String value, String allowed) {
        return errorFactory.apply(name + "='" + value + "'", allowed);
    }
}
