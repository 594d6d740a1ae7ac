package io.reprise.broker.engine.cluster.body;

import io.reprise.broker.engine.cluster.CallerCodec;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.BodyStoreSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;

/** The large bodies of a VPN that another node owns. Uploads and reads fail when the link ends. Thread-safe. */
public record LinkedBodies(Link link, Caller caller) implements BodyStoreSpi {
    /** Returns the source for the bodies of messages that arrived on the link. */
    public static LargeBody.Store of(Link link) {
        return new LinkedBodies(link, Caller.management(link.vpnName()));
    }

    @Override
    public LargeBody.Id begin(TopicName queue) {
        return begin(BodyRequest.BEGIN, queue);
    }

    @Override
    public LargeBody.Id beginDeadLetter(TopicName queue) {
        return begin(BodyRequest.BEGIN_DEAD_LETTER, queue);
    }

    private LargeBody.Id begin(BodyRequest request, TopicName queue) {
        return BodyRequest.readId(
                call(CallerCodec.write(request.frame(), caller).writeString(queue.text())));
    }

    @Override
    public void append(LargeBody.Id id, byte[] chunk) {
        call(BodyRequest.write(BodyRequest.APPEND.frame(), id).writeBytes(chunk));
    }

    @Override
    public byte[] read(LargeBody.Id id, int chunkNo) {
        return call(BodyRequest.write(BodyRequest.READ.frame(), id).writeVarInt(chunkNo))
                .readBytes();
    }

    @Override
    public void discard(LargeBody.Id id) {
        link.send(
                ServiceId.BODY,
                BodyRequest.write(BodyRequest.DISCARD.frame(), id).toByteArray());
    }

    private WireReader call(WireWriter request) {
        try {
            return link.call(ServiceId.BODY, request.toByteArray());
        } catch (NotExecutedException e) {
            throw linkEnded(e);
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.OUTCOME_UNKNOWN ? linkEnded(e) : e;
        }
    }

    private BrokerException linkEnded(RuntimeException cause) {
        return new BrokerException(
                ErrorCode.VPN_DOWN,
                "The owner of VPN '" + link.vpnName()
                        + "' changed or was disconnected during the transfer of a large message",
                cause);
    }
}
