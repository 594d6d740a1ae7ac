package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One client's latest sends and receives, for {@link SendBacks}. A loop that sends messages back and a test that sends and polls in turn make the same
 * calls. They differ in how they begin: the test polls for a message that it has just sent itself. Times are in {@link System#nanoTime}. Thread-safe.
 */
final class ClientTurns {
    /** A program that waits for longer before it polls does not rely on the broker's wait. */
    private static final long FIRST_TURN_NANOS = Duration.ofMillis(100).toNanos();

    /** For later turns, and for a remote client, whose polls the broker may not see. */
    private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();

    /** A loop that was taken for a test ends after so many rounds. */
    private static final int MAX_ROUNDS = 1_000;

    private static final int MAX_RECEIVED = 32;
    private static final int MAX_DESTINATIONS = 16;
    private static final int COMPARED_BYTES = 4_096;

    private final boolean isRemote;

    /** The messages that the client may still send back, oldest first. */
    private final Deque<Received> received = new ArrayDeque<>(1);

    /** Its latest send to each destination. The one that was used longest ago comes first. */
    private final Map<TopicName, Sent> sent = new LinkedHashMap<>(2, 0.75f, true);

    /** How many it may send back: one for each receive, because release 1.4 showed a burst of sends. Only a remote client gets messages ahead. */
    private int unanswered;

    private static final class Received {
        final String endpoint;
        final TopicName topic;
        final long body;

        /** Whether the client may send it back with another body. */
        boolean mayChange;

        Received(String endpoint, TopicName topic, long body, boolean mayChange) {
            this.endpoint = endpoint;
            this.topic = topic;
            this.body = body;
            this.mayChange = mayChange;
        }

        boolean cameFrom(TopicName destination) {
            return destination.equals(topic)
                    || (destination.isQueueTopic() && destination.queueName().equals(endpoint));
        }
    }

    private static final class Sent {
        long body;

        @Nullable
        String origin;

        boolean isSentBack;

        /** A receive that gets the message before this moment takes a turn. */
        long turnEndNanos;

        boolean takesTurns;

        /** Whether a poll has got the message, so that the next send begins a round. */
        boolean isPolled;

        /** Whether the message has followed another without such a poll. */
        boolean isBurst;

        /** Whether the client began with a receive or a persistent send. Otherwise its bursts are its own, which release 1.4 showed without a limit. */
        boolean beganWithStored;

        int rounds;

        boolean matches(Message message, long messageBody) {
            return origin == null ? body == messageBody : origin.equals(message.origin());
        }
    }

    ClientTurns(boolean isRemote) {
        this.isRemote = isRemote;
    }

    synchronized void received(String endpoint, Message message, long startNanos, boolean isPoll) {
        long body = checksum(message);
        boolean mayChange = true;
        boolean takesTurn = false;
        Sent own = sent.get(message.topic());
        if (own != null && own.matches(message, body)) {
            mayChange = own.isSentBack;
            takesTurn = !own.isSentBack && startNanos - own.turnEndNanos < 0 && (isPoll || own.takesTurns || isRemote);
            own.takesTurns = takesTurn;
            own.isPolled = isPoll;
        }
        if (!isRemote) {
            unanswered = 1;
            endLoop(endpoint);
        }
        if (!takesTurn) {
            if (received.size() == MAX_RECEIVED) {
                received.remove();
            }
            received.add(new Received(endpoint, message.topic(), body, mayChange));
            unanswered += isRemote && unanswered < Integer.MAX_VALUE ? 1 : 0;
        } else if (!isRemote) {
            received.removeIf(each -> each.endpoint.equals(endpoint));
        }
    }

    synchronized void gotNull(String endpoint) {
        endLoop(endpoint);
        unanswered = Math.min(unanswered, received.size());
        for (Sent each : sent.values()) {
            if (each.rounds == MAX_ROUNDS && !each.isPolled) {
                each.rounds = 0;
            }
        }
    }

    private void endLoop(String endpoint) {
        received.forEach(each -> each.mayChange &= !each.endpoint.equals(endpoint));
    }

    /**
     * Records a send, and returns whether no receive should wait for it.
     *
     * @param returnsEarly whether it may return before its commit
     */
    synchronized boolean sendsBack(Message message, boolean returnsEarly, long nowNanos) {
        Sent latest = latestTo(message.topic(), returnsEarly);
        latest.body = checksum(message);
        latest.origin = message.origin();
        latest.isSentBack = unanswered > 0 && answersReceived(message.topic(), latest.body);
        if (latest.isSentBack) {
            unanswered--;
        }
        if (latest.isPolled && returnsEarly && (!latest.isBurst || latest.beganWithStored || isRemote)) {
            latest.rounds = Math.min(latest.rounds + 1, MAX_ROUNDS);
        }
        latest.isBurst = !latest.isPolled;
        latest.isPolled = false;
        latest.takesTurns &= nowNanos - latest.turnEndNanos < TURN_NANOS;
        long turnNanos = latest.takesTurns || isRemote ? TURN_NANOS : FIRST_TURN_NANOS;
        latest.turnEndNanos = nowNanos + (returnsEarly ? turnNanos : 0);
        return returnsEarly && (latest.isSentBack || latest.rounds == MAX_ROUNDS);
    }

    private Sent latestTo(TopicName destination, boolean returnsEarly) {
        Sent latest = sent.get(destination);
        if (latest == null) {
            latest = new Sent();
            latest.beganWithStored = !returnsEarly || received.stream().anyMatch(each -> each.cameFrom(destination));
            sent.put(destination, latest);
            if (sent.size() > MAX_DESTINATIONS) {
                sent.remove(sent.keySet().iterator().next());
            }
        }
        return latest;
    }

    private boolean answersReceived(TopicName destination, long body) {
        Received answered = null;
        for (Received each : received) {
            if ((each.body == body || (each.mayChange && answered == null)) && each.cameFrom(destination)) {
                answered = each;
            }
        }
        // A remote client may have got more messages than are remembered.
        if (answered != null && !(answered.mayChange && unanswered > received.size())) {
            received.remove(answered);
        }
        return answered != null;
    }

    private static long checksum(Message message) {
        CRC32C checksum = new CRC32C();
        if (message.largeBody() == null) {
            checksum.update(message.body(), 0, Math.min(message.bodyLength(), COMPARED_BYTES));
        }
        return (long) message.bodyLength() << Integer.SIZE | checksum.getValue();
    }
}
