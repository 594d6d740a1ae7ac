package io.reprise.broker.ra.adapter;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.ra.amqp.AmqpTransport;
import io.reprise.broker.ra.artemis.SecuritySettings;
import io.reprise.broker.ra.core.CoreProtocol;
import io.reprise.broker.ra.mqtt.MqttProtocol;
import io.reprise.broker.ra.wire.WireContext;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireProtocol;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/** Connects the network listeners to the protocol implementations. */
public final class WireProtocols {
    private WireProtocols() {}

    public static WireServer start(BrokerSpi broker, WireSettings settings, WireHost host) {
        Map<Protocol, Function<WireContext, WireProtocol>> protocols = new EnumMap<>(Protocol.class);
        protocols.put(Protocol.MQTT, MqttProtocol::new);
        protocols.put(Protocol.AMQP, context -> AmqpTransport::accept);
        protocols.put(Protocol.CORE, context -> new CoreProtocol(context, SecuritySettings.ofServer()));
        return WireServer.start(broker, settings, host, protocols);
    }
}
