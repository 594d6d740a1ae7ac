package io.reprise.broker.model.spi.transfer;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Moves messages between the default VPN and this server's Artemis (docs/migrating.md). The adapter implements it. Thread-safe. */
public interface ArtemisDrain {
    /** An empty file in the server's configuration folder by which the installer announces a move. The broker prepares for it, and deletes it. */
    String ARRIVAL_FILE = "reprise-arrival";

    enum Mode {
        /** From Artemis. An endpoint's hold ends once Artemis has nothing more for it. */
        FORWARD,
        /** Like {@link #FORWARD}, and first holds each endpoint that has messages in Artemis. */
        HOLD,
        /** Ends holds, whatever is still in Artemis. */
        RELEASE,
        /** Disables the VPN, and moves its messages to Artemis. */
        BACK
    }

    enum State {
        MOVING,
        /** A later step may get further. */
        WAITING,
        /** The remaining messages cannot be moved as things are. */
        LEFT,
        DONE
    }

    /** @param names those of queues and subscriptions, in either broker; empty for all */
    record Request(Mode mode, Set<String> names, boolean dryRun) {}

    /**
     * The state of one destination.
     *
     * @param artemisName empty if Artemis has no such queue
     * @param movedMsgs all that have ever been moved in the request's direction
     * @param reason why it waits or is left; otherwise empty
     */
    record Progress(
            EndpointKey endpoint,
            String artemisName,
            long artemisMsgs,
            long repriseMsgs,
            long movedMsgs,
            boolean held,
            State state,
            String reason) {}

    /** Works for a fraction of a second, and returns the destinations that have or had anything to move. */
    List<Progress> step(Request request);

    /** Holds a broker's drain, if it runs in a server that can have an Artemis. Get it with {@code BrokerSpi.shared}. */
    final class Registry {
        private final AtomicReference<@Nullable ArtemisDrain> drain = new AtomicReference<>();

        /** Returns false if there is one already. */
        public boolean offer(ArtemisDrain offered) {
            return drain.compareAndSet(null, offered);
        }

        public Optional<ArtemisDrain> find() {
            return Optional.ofNullable(drain.get());
        }
    }
}
