package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One client's latest sends and receives, for {@link SendBacks}. A loop that sends messages back and a test that sends and polls in turn make the same
 * calls. They differ in how they begin: the test receives a message that it has just sent itself. Times are in {@link System#nanoTime}. Thread-safe.
 */
final class ClientTurns {
    /** A program that waits for longer before it polls does not rely on the broker's wait. */
    private static final long FIRST_TURN_NANOS = Duration.ofMillis(100).toNanos();

    /** For later turns, and for a remote client, whose polls the broker may not see. */
    private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();

    /** A loop that was not recognized ends after so many rounds. */
    private static final int MAX_ROUNDS = 1_000;

    private static final int MAX_RECEIVED = 32;
    private static final int COMPARED_BYTES = 4_096;
    private static final long NO_BODY = -1;

    private final boolean isRemote;

    /**
     * The messages that the client may still send back, oldest first. A remote client gets them ahead of its receives. A thread has only its latest, and
     * those that it has moved elsewhere.
     */
    private final Deque<Received> received = new ArrayDeque<>(1);

    private long sentBody = NO_BODY;
    private @Nullable String sentOrigin;
    private @Nullable TopicName sentTo;
    private boolean hasSentBack;

    /** A receive that gets the latest send before this moment takes a turn. */
    private long turnEndNanos;

    /** A thread sends back one message for a receive at most, because release 1.4 showed it a burst of sends. */
    private boolean maySendBack;

    private boolean takesTurns;
    private boolean hasPolledOwn;
    private long roundBody = NO_BODY;
    private @Nullable TopicName roundTo;
    private int rounds;

    private static final class Received {
        final String endpoint;
        final TopicName topic;
        final long body;

        /** Whether the client may send it back with another body. */
        boolean mayChange;

        boolean isMoved;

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

    ClientTurns(boolean isRemote) {
        this.isRemote = isRemote;
    }

    synchronized void received(String endpoint, Message message, long startNanos, boolean isPoll) {
        long body = checksum(message);
        boolean isOwn = sentOrigin == null ? body == sentBody : sentOrigin.equals(message.origin());
        hasPolledOwn = isOwn && isPoll;
        maySendBack = true;
        takesTurns = isOwn && !hasSentBack && startNanos - turnEndNanos < 0;
        if (!isRemote) {
            received.removeIf(each -> !takesTurns && !each.isMoved);
            received.forEach(each -> each.mayChange = false);
        }
        if (!takesTurns) {
            if (received.size() == MAX_RECEIVED) {
                received.remove();
            }
            received.add(new Received(endpoint, message.topic(), body, !isOwn || hasSentBack));
        }
    }

    synchronized void gotNull(String endpoint) {
        received.forEach(each -> each.mayChange &= !each.endpoint.equals(endpoint));
        if (rounds >= MAX_ROUNDS && !hasPolledOwn) {
            rounds = 0;
        }
    }

    /**
     * Records a send, and returns whether no receive should wait for it.
     *
     * @param returnsEarly whether it may return before its commit
     */
    synchronized boolean sendsBack(Message message, boolean returnsEarly, long nowNanos) {
        sentBody = checksum(message);
        sentOrigin = message.origin();
        hasSentBack = maySendBack && answersReceived(message.topic());
        maySendBack &= isRemote || !hasSentBack;
        if (hasPolledOwn && returnsEarly && !hasSentBack) {
            countRound(message.topic());
        }
        hasPolledOwn = false;
        takesTurns &= message.topic().equals(sentTo) && nowNanos - turnEndNanos < TURN_NANOS;
        sentTo = message.topic();
        long turnNanos = takesTurns || isRemote ? TURN_NANOS : FIRST_TURN_NANOS;
        turnEndNanos = nowNanos + (returnsEarly ? turnNanos : 0);
        return returnsEarly
                && (hasSentBack || (rounds >= MAX_ROUNDS && message.topic().equals(roundTo)));
    }

    private boolean answersReceived(TopicName destination) {
        Received answered = null;
        for (Received each : received) {
            if (!each.cameFrom(destination)) {
                each.isMoved |= each.body == sentBody;
            } else if (each.body == sentBody || (each.mayChange && answered == null)) {
                answered = each;
            }
        }
        if (answered != null && !(isRemote && answered.mayChange)) {
            received.remove(answered);
        }
        return answered != null;
    }

    /** A thread that began with its own message, and makes up a new one for each round, sends nothing back. */
    private void countRound(TopicName destination) {
        if (isRemote || sentBody == roundBody || received.stream().anyMatch(each -> each.cameFrom(destination))) {
            rounds = Math.min(rounds + 1, MAX_ROUNDS);
        }
        roundBody = sentBody;
        roundTo = destination;
    }

    private static long checksum(Message message) {
        CRC32C checksum = new CRC32C();
        if (message.largeBody() == null) {
            checksum.update(message.body(), 0, Math.min(message.bodyLength(), COMPARED_BYTES));
        }
        return (long) message.bodyLength() << Integer.SIZE | checksum.getValue();
    }
}
