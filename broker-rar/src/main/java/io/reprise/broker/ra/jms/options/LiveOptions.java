package io.reprise.broker.ra.jms.options;

import static io.reprise.broker.ra.jms.options.DestinationOptions.invalidOption;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.CONFLATE;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.DIRECT;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.EPOCH;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.GUARANTEED;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.HISTORY;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.MIRROR;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.SEQ;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.SNAPSHOT;
import static io.reprise.broker.ra.live.LiveSubscriptionSpec.TOPIC_DELIVERY;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.settings.Quantities;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses the destination options that make a consumer a live subscriber (one without a queue). Not thread-safe. */
record LiveOptions(String address, Map<String, String> options) {
    static final List<String> NAMES = List.of(TOPIC_DELIVERY, SNAPSHOT, HISTORY, CONFLATE, EPOCH, SEQ, MIRROR);

    /** Returns the requested live subscription; empty without live options, or for guaranteed delivery. */
    static Optional<LiveSubscriptionSpec> read(String address, Map<String, String> options) {
        LiveOptions given = new LiveOptions(address, options);
        return NAMES.stream().anyMatch(given::isSet) ? given.read() : Optional.empty();
    }

    /** {@code mirror=false} is the same as no such option. */
    private boolean isSet(String name) {
        return name.equals(MIRROR) ? flag(MIRROR, false) : options.containsKey(name);
    }

    private Optional<LiveSubscriptionSpec> read() {
        boolean direct = isDirect();
        boolean snapshot = flag(SNAPSHOT, true);
        int history = (int) number(HISTORY, Integer.MAX_VALUE);
        Duration conflation = conflation();
        Optional<SubjectPosition> position = position();
        if (!direct) {
            return Optional.empty();
        }
        if (isSet(MIRROR)) {
            if (!snapshot || history > 0 || position.isPresent()) {
                throw invalidOption(
                        address, MIRROR + " with " + SNAPSHOT + "=false, " + HISTORY + " or " + EPOCH, "one of them");
            }
            return Optional.of(LiveSubscriptionSpec.ofMirror(conflation, false));
        }
        if (!snapshot && (history > 0 || position.isPresent())) {
            throw invalidOption(address, SNAPSHOT + "=false with " + HISTORY + " or " + EPOCH, "one of them");
        }
        if (history > 0 && position.isPresent()) {
            throw invalidOption(address, HISTORY + " with " + EPOCH, "one of them");
        }
        LiveSubscriptionSpec withoutPosition = LiveSubscriptionSpec.of(history, snapshot, conflation);
        return Optional.of(position.map(
                        after -> new LiveSubscriptionSpec(new LiveStart.AfterPosition(after), conflation, false, false))
                .orElse(withoutPosition));
    }

    private Duration conflation() {
        String value = options.getOrDefault(CONFLATE, "0");
        return Quantities.within("ms", value, 0, Integer.MAX_VALUE)
                .map(Duration::ofMillis)
                .orElseThrow(() -> invalidValue(CONFLATE, value, "0–" + Integer.MAX_VALUE + " ms"));
    }

    private boolean isDirect() {
        String mode = options.get(TOPIC_DELIVERY);
        if (mode == null || mode.equals(DIRECT)) {
            return true;
        }
        if (!mode.equals(GUARANTEED)) {
            throw invalidValue(TOPIC_DELIVERY, mode, GUARANTEED + ", " + DIRECT);
        }
        if (NAMES.stream().anyMatch(name -> isSet(name) && !name.equals(TOPIC_DELIVERY))) {
            throw invalidOption(
                    address, TOPIC_DELIVERY + "=" + mode + " with options for live subscribers", "one of them");
        }
        return false;
    }

    private Optional<SubjectPosition> position() {
        String epoch = options.get(EPOCH);
        String seq = options.get(SEQ);
        if ((epoch == null) != (seq == null)) {
            throw invalidOption(address, (epoch == null ? EPOCH : SEQ) + " is missing", EPOCH + " with " + SEQ);
        }
        return epoch == null
                ? Optional.empty()
                : Optional.of(new SubjectPosition(number(EPOCH, Long.MAX_VALUE), number(SEQ, Long.MAX_VALUE)));
    }

    private boolean flag(String name, boolean byDefault) {
        String value = options.getOrDefault(name, String.valueOf(byDefault));
        if (!value.equals("true") && !value.equals("false")) {
            throw invalidValue(name, value, "true, false");
        }
        return value.equals("true");
    }

    /** Returns a numeric option, or 0 if it is absent. */
    private long number(String name, long max) {
        String value = options.getOrDefault(name, "0");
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
        return invalidOption(address, name + "='" + value + "'", allowed);
    }
}
