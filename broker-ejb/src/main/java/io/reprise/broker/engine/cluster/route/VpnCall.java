package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.spi.consumer.DueSends;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import javax.transaction.xa.Xid;

/** A call on a VPN as a whole, which runs at its owner and returns nothing unless stated. */
sealed interface VpnCall {
    /** Runs at the owner, and returns the encoded result. */
    byte[] run(ClusterEngine engine, Caller caller);

    record Connect() implements VpnCall {
        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            engine.local().routing().connect(caller);
            return new byte[0];
        }
    }

    record RequirePublish(String topic) implements VpnCall {
        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            engine.connection(caller)
                    .requirePublish(Message.to(TopicName.of(topic)).build());
            return new byte[0];
        }
    }

    record RequireSend(String topic, long replayedMsgId) implements VpnCall {
        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            engine.connection(caller)
                    .requireSend(Message.to(TopicName.of(topic)).build(), replayedMsgId);
            return new byte[0];
        }
    }

    record RequirePermission(EndpointKind kind, String endpointName, Permission permission) implements VpnCall {
        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            engine.connection(caller).requirePermission(kind, endpointName, permission);
            return new byte[0];
        }
    }

    /** Returns the prepared XA branches. */
    record Recover() implements VpnCall {
        static final ValueCodec<List<Xid>> BRANCHES = ValueCodec.of(Xid.class).list();

        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            return BRANCHES.encode(engine.connection(caller).preparedBranches());
        }
    }

    record RequireAvailable() implements VpnCall {
        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            engine.connection(caller).requireAvailable();
            return new byte[0];
        }
    }

    /**
     * Waits until a live subscriber can fetch the messages of its {@link DueSends}.
     *
     * @param sinceFirstNanos the time since the consumer's first receive began, because the nodes' clocks differ
     */
    record AwaitSends(TopicFilter topic, String selector, SenderId sender, long sinceFirstNanos) implements VpnCall {
        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            long nowNanos = System.nanoTime();
            engine.connection(caller)
                    .awaitSends(null, topic, selector, new DueSends(sender, nowNanos, nowNanos - sinceFirstNanos));
            return new byte[0];
        }
    }

    record Delete(long expectedVersion) implements VpnCall {
        @Override
        public byte[] run(ClusterEngine engine, Caller caller) {
            engine.local().deleteVpn(caller.vpnName(), expectedVersion);
            return new byte[0];
        }
    }
}
