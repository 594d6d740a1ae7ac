package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.work.ExponentialBackoff;
import java.util.HashMap;
import java.util.Map;

/**
 * Slows down a consumer whose message keeps failing without a redelivery delay. The message returns to its position as usual and the
 * consumer waits, so order and counts do not change. A consumer that acknowledges other messages is not held up. Guarded by the
 * {@link DispatchMonitor}.
 */
final class FailurePauses {
    private static final int FIRST_PAUSED_ATTEMPT = 10;
    private static final long FIRST_PAUSE_MILLIS = 10;

    /** A timer removes each entry. */
    private final Map<ConsumerKey, Pause> pauses = new HashMap<>(0);

    /** Some clients bind a new flow for each attempt. */
    private record ConsumerKey(String clientName, String selector) {
        static ConsumerKey of(EngineFlow flow) {
            return new ConsumerKey(flow.clientName(), flow.selector());
        }
    }

    private record Pause(EngineFlow flow, long acknowledged, long msgId, int attempts) {}

    /** Records a counted failure of a message that is offered again at once. */
    void failed(EngineFlow flow, long msgId, int attempts, DispatchMonitor monitor) {
        long maxMillis = monitor.context().maxFailurePause().toMillis();
        boolean progressed = flow.takeProgress();
        if (progressed || attempts < FIRST_PAUSED_ATTEMPT || maxMillis == 0) {
            return;
        }
        ConsumerKey key = ConsumerKey.of(flow);
        Pause pause = new Pause(flow, flow.acknowledged(), msgId, attempts);
        pauses.put(key, pause);
        long millis = new ExponentialBackoff(FIRST_PAUSE_MILLIS, 2, maxMillis)
                .millisAfter(attempts - FIRST_PAUSED_ATTEMPT + 1L);
        monitor.context().timer().schedule(millis, () -> monitor.changeAndWakeAll(() -> pauses.remove(key, pause)));
    }

    /** The pause's timer still wakes the consumer's other sessions. */
    void end(EngineFlow flow) {
        if (isPaused(flow)) {
            pauses.remove(ConsumerKey.of(flow));
        }
    }

    boolean isPaused(EngineFlow flow) {
        return !pauses.isEmpty() && pauses.containsKey(ConsumerKey.of(flow));
    }

    /** Ends each pause whose message is gone or whose consumer has acknowledged something. Returns whether there was one. */
    boolean endObsolete(MessageStateTable messages) {
        return !pauses.isEmpty()
                && pauses.values()
                        .removeIf(pause -> messages.attempts(pause.msgId()) == 0
                                || pause.flow().acknowledged() != pause.acknowledged());
    }
}
