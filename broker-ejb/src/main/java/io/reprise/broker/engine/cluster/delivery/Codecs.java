package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.QueueChange;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.spi.consumer.Receive;

/** The encodings that both the consumer's node and the VPN's owner use. */
final class Codecs {
    static final ValueCodec<BindRequest> BIND = ValueCodec.of(BindRequest.class);
    static final ValueCodec<TemporaryRequest> TEMPORARY = ValueCodec.of(TemporaryRequest.class);
    static final ValueCodec<EndpointKind> KIND = ValueCodec.of(EndpointKind.class);
    static final ValueCodec<ReplayRequest> REPLAY = ValueCodec.of(ReplayRequest.class);
    static final ValueCodec<ReplayRange> RANGE = ValueCodec.of(ReplayRange.class);
    static final ValueCodec<FlowEnd> FLOW_END = ValueCodec.of(FlowEnd.class);
    static final ValueCodec<ErrorCode> ERROR = ValueCodec.of(ErrorCode.class);
    static final ValueCodec<DeadLetter> DEAD_LETTER = ValueCodec.of(DeadLetter.class);
    static final ValueCodec<DeliveryFailure> FAILURE = ValueCodec.of(DeliveryFailure.class);
    static final ValueCodec<DeliveryEnding> ENDING = ValueCodec.of(DeliveryEnding.class);
    static final ValueCodec<CommitOutcome> OUTCOME = ValueCodec.of(CommitOutcome.class);
    static final ValueCodec<Boolean> FLAG = ValueCodec.of(Boolean.class);
    static final ValueCodec<ConnectionEnd> CONNECTION_END = ValueCodec.of(ConnectionEnd.class);
    static final ValueCodec<QueueChange> QUEUE_CHANGE = ValueCodec.of(QueueChange.class);
    static final ValueCodec<PausePolicy> PAUSE_POLICY = ValueCodec.of(PausePolicy.class);
    static final ValueCodec<ConsumerPause> PAUSE = ValueCodec.of(ConsumerPause.class);
    static final DeliveryAction[] ACTIONS = DeliveryAction.values();
    static final Receive.Kind[] RECEIVE_KINDS = Receive.Kind.values();
    static final byte[] EMPTY = {};

    private Codecs() {}

    static <E extends Enum<E>> E constant(E[] all, WireReader in) {
        int ordinal = in.readByte();
        if (ordinal >= all.length) {
            throw new MalformedWireException("Unknown delivery frame type " + ordinal);
        }
        return all[ordinal];
    }
}
