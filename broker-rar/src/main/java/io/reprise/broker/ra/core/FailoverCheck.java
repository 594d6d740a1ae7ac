package io.reprise.broker.ra.core;

import org.apache.activemq.artemis.api.core.ActiveMQBuffer;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;

/**
 * A client's question whether it may use this node. Artemis 2.57 has replaced the classes of this exchange, and keeps their packet types.
 * The request precedes the login and every node accepts, so its body is not decoded. The answer has the original form.
 */
final class FailoverCheck extends PacketImpl {
    static final byte TYPE = -4;
    private static final byte RESPONSE_TYPE = -5;

    FailoverCheck() {
        super(TYPE);
    }

    static final class Accepted extends PacketImpl {
        Accepted() {
            super(RESPONSE_TYPE);
        }

        @Override
        public void encodeRest(ActiveMQBuffer buffer) {
            buffer.writeBoolean(true);
        }
    }
}
