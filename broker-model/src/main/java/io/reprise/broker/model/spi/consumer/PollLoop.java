package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * A session's {@link Receive}s since the last one that got nothing. Each waits for the non-persistent sends that have returned [LOG.md L5]. A
 * steady sender always has one on its way to the disk, so a program that receives until it gets null would never finish. Once a loop has
 * twice got a message by waiting, it therefore holds the senders until it ends. Used by the session's receiving thread.
 */
public final class PollLoop {
    private @Nullable Hold offered;
    private @Nullable Hold begun;
    private boolean hasWaited;
    private volatile String remoteClient = "";

    /** The start of the latest receive that got a message. A remote client's receive goes on taking until it finds none. */
    private long servedStartNanos;

    /** Makes new sends return only once they are stored, so that the loop need not wait for them. The engine limits its length. */
    public interface Hold {
        void begin();

        void end();
    }

    /**
     * Records that the current take has waited for sends.
     *
     * @param client the name of a remote client, whose sends return before the broker has answered them; otherwise empty
     */
    public void waited(Hold hold, String client) {
        offered = hold;
        remoteClient = client;
    }

    /**
     * Whether its hold delays the answer to a client's send. Its own client's is not delayed: that would not stop the sender, and the
     * connection's next poll would wait for the answer. May be called from any thread.
     */
    public boolean delays(String client) {
        return client.isEmpty() || !client.equals(remoteClient);
    }

    /** Records the result of a take, and returns it. {@code startNanos} is the start of its receive. */
    public <D extends Delivery> @Nullable D took(long startNanos, @Nullable D taken) {
        Hold hold = offered;
        offered = null;
        if (taken != null) {
            servedStartNanos = startNanos;
            if (hold != null && hasWaited) {
                hold.begin();
                begun = hold;
            }
            hasWaited |= hold != null;
        } else if (startNanos != servedStartNanos) {
            hasWaited = false;
            if (begun != null) {
                begun.end();
                begun = null;
            }
        }
        return taken;
    }
}
