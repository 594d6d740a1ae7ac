package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.AnnotatedDelivery;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import io.reprise.broker.model.spi.consumer.EndpointDelivery;
import io.reprise.broker.model.spi.consumer.ExplainableDelivery;

/** A delivery at the consumer's node. The VPN's owner identifies it by its handle, and this JVM by its token. Immutable. */
final class DeliveryCopy extends MessageCopy
        implements LinkedDelivery, AnnotatedDelivery, EndpointDelivery, ExplainableDelivery {
    private static final long CLOCK_GRACE_MILLIS = 100;

    private final LinkedSession session;
    private final long token;
    private final long handle;
    private final int replay;
    private final boolean doubted;
    private final byte[] annotations;
    private final long arrivedMillis;

    DeliveryCopy(LinkedSession session, long token, WireReader in, long arrivedMillis) {
        super(in, session.owner.link());
        this.arrivedMillis = arrivedMillis;
        this.session = session;
        this.token = token;
        handle = in.readVarLong();
        replay = in.readVarInt();
        doubted = Codecs.FLAG.read(in);
        annotations = in.readBytes();
    }

    private DeliveryCopy(DeliveryCopy original) {
        super(original);
        session = original.session;
        token = original.token;
        handle = original.handle;
        replay = original.replay;
        doubted = original.doubted;
        annotations = original.annotations;
        arrivedMillis = original.arrivedMillis;
    }

    static WireWriter writeDelivery(WireWriter out, Delivery delivery) {
        write(out, delivery).writeVarLong(delivery.token()).writeVarInt(delivery.replay());
        return Codecs.FLAG
                .write(out, delivery.doubted())
                .writeBytes(delivery instanceof AnnotatedDelivery annotated ? annotated.annotations() : new byte[0]);
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public long handle() {
        return handle;
    }

    @Override
    public int replay() {
        return replay;
    }

    @Override
    public boolean doubted() {
        return doubted;
    }

    @Override
    public Link link() {
        return session.owner.link();
    }

    @Override
    public DeliveryCopy withoutContent() {
        return new DeliveryCopy(this);
    }

    @Override
    public String endpointName() {
        return session.flow.request.endpointName();
    }

    @Override
    public byte[] annotations() {
        return annotations;
    }

    @Override
    public void annotate(byte[] replacement) {
        session.owner.send(Command.ANNOTATE.to(handle).writeBytes(replacement));
    }

    @Override
    public void recordFailure(DeliveryFailure failure) {
        session.owner.send(Codecs.FAILURE.write(Command.RECORD_FAILURE.to(handle), failure));
    }

    @Override
    public void recordEnding(DeliveryEnding ending) {
        session.owner.send(Codecs.ENDING.write(Command.RECORD_ENDING.to(handle), ending));
    }

    @Override
    public PendingOutcome fail() {
        return session.fail(token, Command.FAIL);
    }

    @Override
    public PendingOutcome reject() {
        return session.fail(token, Command.REJECT);
    }

    @Override
    public void acknowledged(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored) {
            session.acknowledged(token);
        }
    }

    /**
     * Returns whether the VPN's owner must store the delivery attempt before the application gets the message. This applies to a
     * message that has failed before or may have caused a crash, and such a message is processed alone [LOG.md L24].
     */
    boolean needsDeliveryMark() {
        return redelivered() || doubted;
    }

    /**
     * Whether the message has expired since the owner sent it. If this node's clock is ahead, it may look expired on
     * arrival. The owner's judgement then holds for a moment, or the two nodes would pass the message back and forth.
     */
    boolean hasExpired(long nowMillis) {
        return Expiry.hasPassed(expirationMillis(), nowMillis)
                && (expirationMillis() > arrivedMillis || nowMillis - arrivedMillis > CLOCK_GRACE_MILLIS);
    }
}
