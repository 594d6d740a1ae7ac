package io.reprise.broker.engine.deliver;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import java.time.Duration;
import java.util.List;

/**
 * Marks the non-persistent messages that a client sends back to the endpoint that it polls. No receive waits for those, or the client's loop would never
 * get null [LOG.md L5]. A client is a thread of this server or a remote client's counters, and has its entry for as long as that object lives. Thread-safe.
 */
public final class SendBacks {
    private static final Duration MAX_POLL = Duration.ofMillis(100);

    private final Cache<Object, ClientTurns> clients =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();
    private final boolean isEnabled;

    public SendBacks(PollWait pollWait) {
        this.isEnabled = pollWait == PollWait.LIMITED;
    }

    /** Records a client's unit, and returns it. If it sends a message back, the result is an {@linkplain WorkUnit#unawaited unawaited} copy. */
    public WorkUnit mark(Object client, WorkUnit unit) {
        List<Message> sent = unit.publishes();
        return isEnabled
                        && !sent.isEmpty()
                        && turnsOf(client)
                                .sendsBack(sent.get(sent.size() - 1), unit.isAnsweredAtAdmission(), System.nanoTime())
                ? unit.withPublishes(sent).unawaited()
                : unit;
    }

    /** Whether a receive is so short that a loop may rely on its null. */
    public static boolean isPoll(Duration timeout) {
        return timeout.compareTo(MAX_POLL) <= 0;
    }

    /** @param startNanos when the receive began, or the message was pushed */
    public void received(Object client, String endpoint, Message message, long startNanos, boolean isPoll) {
        if (isEnabled) {
            turnsOf(client).received(endpoint, message, startNanos, isPoll);
        }
    }

    public void gotNull(Object client, String endpoint) {
        ClientTurns turns = clients.getIfPresent(client);
        if (turns != null) {
            turns.gotNull(endpoint);
        }
    }

    private ClientTurns turnsOf(Object client) {
        return clients.get(client, first -> new ClientTurns(!(first instanceof Thread)));
    }
}
