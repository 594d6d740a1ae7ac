package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The consumer's half of the credit protocol; {@link HostedSession} is the other. Credit is absolute: it names the deliveries taken so far
 * and how many may follow. Each revocation of credit increments a counter, the generation. The VPN's owner then releases what the consumer
 * had not taken, and notices of older generations are dropped here. Guarded by its {@link LinkedSession}.
 */
final class SessionInbox {

    /** The frame is decoded by the consumer's thread. */
    record Arrival(Notice notice, WireReader frame, long arrivedMillis) {

        BrokerException failure() {
            return new BrokerException(Codecs.ERROR.read(frame), frame.readString());
        }
    }

    private final LinkedOwner owner;
    private final long sessionId;
    private final @Nullable MemoryAccount memory;
    private final Deque<Arrival> arrivals = new ArrayDeque<>(2);
    private long sizeBytes;
    private long generation;
    private long taken;

    // The latest grant of this generation, and the highest limit of any.
    private long grantedAfter;
    private int grantedMessages;
    private boolean grantedDrain;
    private long highestLimit;

    /** @param memory counts the received frames against the memory budget; null if they are not counted */
    SessionInbox(LinkedOwner owner, long sessionId, @Nullable MemoryAccount memory) {
        this.owner = owner;
        this.sessionId = sessionId;
        this.memory = memory;
    }

    /** Returns false if the notice belongs to an older generation. */
    boolean add(Notice notice, WireReader frame) {
        if (frame.readVarLong() != generation) {
            return false;
        }
        arrivals.add(new Arrival(notice, frame, owner.clock.millis()));
        resize(frame.remaining());
        return true;
    }

    boolean isEmpty() {
        return arrivals.isEmpty();
    }

    @Nullable
    Arrival poll() {
        Arrival arrival = arrivals.poll();
        if (arrival != null) {
            resize(-arrival.frame().remaining());
            taken += arrival.notice() == Notice.DELIVERY ? 1 : 0;
        }
        return arrival;
    }

    private void resize(long addedBytes) {
        sizeBytes += addedBytes;
        if (memory != null) {
            memory.set(sizeBytes);
        }
    }

    /**
     * Replaces the credit.
     *
     * @param drain whether the credit lapses when no message is available
     * @param prefetchOnAck whether the acknowledgement of the latest delivery implies one credit
     * @param receive what the owner's takes are for
     */
    void grant(int messages, boolean drain, boolean prefetchOnAck, Receive receive) {
        grantedAfter = taken;
        grantedMessages = messages;
        grantedDrain = drain;
        highestLimit = Math.max(highestLimit, taken + messages);
        WireWriter command = Command.CREDIT.to(sessionId).writeVarLong(taken).writeVarInt(messages);
        Codecs.FLAG.write(Codecs.FLAG.write(command, drain), prefetchOnAck);
        owner.send(command.writeByte(receive.kind().ordinal())
                .writeLong(receive.sender().value()));
    }

    /** Whether the owner already knows this credit, and how many deliveries were taken. */
    boolean hasGranted(int messages, boolean drain) {
        return grantedAfter == taken && grantedMessages == messages && grantedDrain == drain;
    }

    /** Whether the owner may still act on a grant. */
    boolean hasOpenGrant() {
        return highestLimit > taken || grantedDrain;
    }

    void revoke() {
        generation++;
        arrivals.clear();
        resize(-sizeBytes);
        grantedMessages = 0;
        grantedDrain = false;
        highestLimit = 0;
        owner.send(Command.REVOKE.to(sessionId).writeVarLong(taken));
    }
}
