package io.reprise.broker.ra.jms.options;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.ra.live.LiveWish;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Parses the destination options that make a consumer a live subscriber. Not thread-safe. */
final class LiveOptions {
    static final List<String> NAMES = List.of(
            LiveWish.TOPIC_DELIVERY,
            LiveWish.SNAPSHOT,
            LiveWish.HISTORY,
            LiveWish.CONFLATE,
            LiveWish.EPOCH,
            LiveWish.SEQ);

    private final Map<String, String> given;
    /** Creates the exception from the actual and the allowed value. */
    private final BiFunction<String, String, RuntimeException> refusal;

    private LiveOptions(Map<String, String> given, BiFunction<String, String, RuntimeException> refusal) {
        this.given = given;
        this.refusal = refusal;
    }

    /**
     * Returns the requested live subscription. The result is empty if no live option is given, or if guaranteed
     * delivery is requested.
     */
    static Optional<LiveWish> read(Map<String, String> given, BiFunction<String, String, RuntimeException> refusal) {
        return NAMES.stream().anyMatch(given::containsKey) ? new LiveOptions(given, refusal).read() : Optional.empty();
    }

    private Optional<LiveWish> read() {
        boolean direct = isDirect();
        boolean snapshot = flag(LiveWish.SNAPSHOT, true);
        int history = (int) number(LiveWish.HISTORY, Integer.MAX_VALUE);
        Duration conflation = Duration.ofMillis(number(LiveWish.CONFLATE, Integer.MAX_VALUE));
        Optional<SubjectPosition> position = position();
        if (!direct) {
            return Optional.empty();
        }
        if (!snapshot && (history > 0 || position.isPresent())) {
            throw refusal.apply(
                    LiveWish.SNAPSHOT + "=false with " + LiveWish.HISTORY + " or " + LiveWish.EPOCH, "one of them");
        }
        if (history > 0 && position.isPresent()) {
            throw refusal.apply(LiveWish.HISTORY + " with " + LiveWish.EPOCH, "one of them");
        }
        LiveWish otherwise = LiveWish.of(history, snapshot, conflation);
        return Optional.of(position.map(after -> new LiveWish(new LiveStart.AfterPosition(after), conflation))
                .orElse(otherwise));
    }

    private boolean isDirect() {
        String mode = given.get(LiveWish.TOPIC_DELIVERY);
        if (mode == null || mode.equals(LiveWish.DIRECT)) {
            return true;
        }
        if (!mode.equals(LiveWish.GUARANTEED)) {
            throw refused(LiveWish.TOPIC_DELIVERY, mode, LiveWish.GUARANTEED + ", " + LiveWish.DIRECT);
        }
        if (given.keySet().stream().anyMatch(name -> NAMES.contains(name) && !name.equals(LiveWish.TOPIC_DELIVERY))) {
            throw refusal.apply(
                    LiveWish.TOPIC_DELIVERY + "=" + mode + " with options for live subscribers", "one of them");
        }
        return false;
    }

    private Optional<SubjectPosition> position() {
        String epoch = given.get(LiveWish.EPOCH);
        String seq = given.get(LiveWish.SEQ);
        if ((epoch == null) != (seq == null)) {
            throw refusal.apply(
                    (epoch == null ? LiveWish.EPOCH : LiveWish.SEQ) + " is missing",
                    LiveWish.EPOCH + " with " + LiveWish.SEQ);
        }
        return epoch == null
                ? Optional.empty()
                : Optional.of(new SubjectPosition(
                        number(LiveWish.EPOCH, Long.MAX_VALUE), number(LiveWish.SEQ, Long.MAX_VALUE)));
    }

    private boolean flag(String name, boolean otherwise) {
        String value = given.get(name);
        if (value == null) {
            return otherwise;
        }
        if (!value.equals("true") && !value.equals("false")) {
            throw refused(name, value, "true, false");
        }
        return value.equals("true");
    }

    /** Returns a numeric option, or 0 if it is absent. */
    private long number(String name, long max) {
        String value = given.get(name);
        if (value == null) {
            return 0;
        }
        Long number = wholeNumber(value);
        if (number == null || number < 0 || number > max) {
            throw refused(name, value, "0–" + max);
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

    private RuntimeException refused(String name, String value, String allowed) {
        return refusal.apply(name + "='" + value + "'", allowed);
    }
}
