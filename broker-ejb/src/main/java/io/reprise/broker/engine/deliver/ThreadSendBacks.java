package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.deliver.SendBacks.MAX_BATCHES;
import static io.reprise.broker.engine.deliver.SendBacks.MAX_UNAWAITED_BATCHES;

import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The order of one thread's receives and non-persistent sends, for {@link SendBacks}. A <em>round</em> is a run of receives and the sends that follow it.
 * In a round, one send to each queue or topic from which the thread has received is sent back. A second send there makes a <em>burst</em>.
 *
 * <p>Release 1.4 also showed a send that sends to other destinations had followed, and release 1.5 did not. Programs rely on either. A send keeps the rule of
 * 1.4 if the thread has sent to that destination before it received from it, because a loop begins with a receive. Used by that thread.
 */
final class ThreadSendBacks {
    private static final long NEVER = -1;

    private final Map<Object, Destination> destinations = SendBacks.newSources();
    private long round;
    private boolean hasSent;
    private boolean isInBurst;
    private int bursts;

    /** The round's first send that keeps the rule of release 1.4, and how many have followed it. */
    private @Nullable Mark followed;

    private long followers;

    private static final class Mark implements Supplier<SendKind> {
        volatile SendKind kind;

        Mark(SendKind kind) {
            this.kind = kind;
        }

        @Override
        public SendKind get() {
            return kind;
        }
    }

    private static final class Destination {
        final boolean beganWithSend;
        long receivedInRound = NEVER;
        long sentInRound = NEVER;

        @Nullable
        Mark latest;

        Destination(boolean beganWithSend) {
            this.beganWithSend = beganWithSend;
        }
    }

    void received(String endpoint, TopicName topic) {
        beginRoundAfterSends();
        destination(endpoint, false).receivedInRound = round;
        destination(SendBacks.sourceOf(topic), false).receivedInRound = round;
    }

    void gotNull(String endpoint) {
        if (hasSent && isSource(endpoint)) {
            bursts = bursts < MAX_BATCHES ? bursts : 0;
            beginRoundAfterSends();
        }
    }

    /** @param key see {@link SendBacks#sourceOf} */
    boolean isSource(Object key) {
        Destination known = destinations.get(key);
        return known != null && known.receivedInRound != NEVER;
    }

    /** Records a send. Its kind changes if a burst follows. */
    Supplier<SendKind> sent(TopicName topic) {
        Destination target = destination(SendBacks.sourceOf(topic), true);
        boolean isSource = target.receivedInRound != NEVER;
        Mark mark = new Mark(isSource ? SendKind.SENT_BACK : SendKind.ORDINARY);
        if (isSource && target.sentInRound == round && target.latest != null) {
            markBurst(topic, target.latest, mark);
        }
        // One send elsewhere may be a loop's audit event. Release 1.4 often stored the two together.
        if (followed != null && (++followers >= 2 || target.receivedInRound == round)) {
            markBurst(topic, followed, isSource && target.beganWithSend ? mark : followed);
        }
        if (followed == null && isSource && target.beganWithSend) {
            followed = mark;
        }
        hasSent = true;
        target.sentInRound = round;
        target.latest = mark;
        return mark;
    }

    private void markBurst(TopicName topic, Mark earlier, Mark later) {
        if (!isInBurst && ++bursts == MAX_BATCHES) {
            SendBacks.reportLoop(topic);
        }
        isInBurst = true;
        if (bursts < MAX_BATCHES) {
            earlier.kind = SendKind.BURST;
            later.kind = SendKind.BURST;
        }
    }

    private void beginRoundAfterSends() {
        if (hasSent) {
            round++;
            hasSent = false;
            isInBurst = false;
            bursts %= MAX_BATCHES + MAX_UNAWAITED_BATCHES - 1;
            followed = null;
            followers = 0;
        }
    }

    private Destination destination(Object key, boolean isSend) {
        return destinations.computeIfAbsent(key, first -> new Destination(isSend));
    }
}
