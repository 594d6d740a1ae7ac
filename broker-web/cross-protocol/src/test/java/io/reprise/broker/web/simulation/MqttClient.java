package io.reprise.broker.web.simulation;

import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.MqttPeer.Packet;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A device with a persistent session. It resumes its unfinished handshakes on each connection [MQTT 5 §4.4]. */
final class MqttClient extends Client {
    private static final int PINGREQ = 0xC0;

    private record Publish(Unit unit, SentMessage message, int qos) {}

    private final int port;
    private final int level;
    private final Map<Integer, Publish> unconfirmed = new LinkedHashMap<>();
    private final Set<Integer> awaitingComplete = new TreeSet<>();
    private final Set<Integer> awaitingRelease = new HashSet<>();
    private int lastPacketId;

    MqttClient(int level, String name, Round round, Dice dice) throws IOException {
        super(name, round, dice);
        this.level = level;
        port = connectThroughProxy(node -> node.listeners.port(Protocol.MQTT));
    }

    @Override
    void subscribe() throws IOException {
        try (MqttPeer peer = new MqttPeer(port, level)) {
            logIn(peer);
            note(peer.subscribe(dice.pick("t/#", "t/0/#"), dice.pick(1, 2)).toString());
            peer.disconnect();
        }
    }

    private void logIn(MqttPeer peer) throws IOException {
        int receiveMaximum = dice.pick(1, 5, 1_000);
        connecting("level " + level + ", Receive Maximum " + receiveMaximum);
        Packet answer = peer.connect(
                name, remoteUser(), "secret", 0, MqttPeer.PERSISTENT + "21%04x".formatted(receiveMaximum), "");
        if (!answer.toString().matches("CONNACK 0.00")) {
            throw new IOException(answer.toString());
        } else if (answer.rest()[0] == 0 && !subscription.isEmpty()) {
            round.journal.violation("The broker forgot the session of " + name);
        }
    }

    @Override
    void connectOnce() throws IOException {
        try (MqttPeer peer = new MqttPeer(port, level)) {
            logIn(peer);
            resume(peer);
            int window = dice.pick(1, 3, 20);
            for (int left = dice.pick(10, 100); left > 0 && !round.isOver(); left--) {
                for (int more = dice.below(3); more > 0 && unconfirmed.size() < window && round.maySend(); more--) {
                    publish(peer);
                }
                peer.send(PINGREQ, "");
                for (Packet packet = peer.read(); !packet.type().equals("PINGRESP"); packet = peer.read()) {
                    handle(peer, packet);
                }
                peer.flush();
                dice.pause(10);
                if (!round.isDraining() || !round.needsConsumer(subscription)) {
                    restIfIdle();
                }
            }
        }
    }

    private void resume(MqttPeer peer) throws IOException {
        for (int packetId : awaitingComplete) {
            peer.acknowledge(MqttPeer.PUBREL, packetId);
        }
        for (Map.Entry<Integer, Publish> open : unconfirmed.entrySet()) {
            open.getValue().unit().repeatable = open.getValue().qos() == 1;
            write(peer, open.getKey(), MqttPeer.DUP);
        }
    }

    /** MQTT 3.1.1 has no correlation id, so its topic carries the key. */
    private void publish(MqttPeer peer) throws IOException {
        Unit unit = newUnit();
        SentMessage message = drawMessage(unit, dice.oneOf(Vpn.TOPICS) + (level == 5 ? "" : "/"), Integer.MAX_VALUE);
        unconfirmed.put(++lastPacketId, new Publish(unit, message, dice.pick(1, 2)));
        unit.submitted();
        write(peer, lastPacketId, 0);
    }

    private void write(MqttPeer peer, int packetId, int flags) throws IOException {
        Publish publish = unconfirmed.get(packetId);
        SentMessage message = publish.message();
        String properties = "09" + MqttPeer.text(message.key()) + (message.ttlMillis() > 0 ? "02 00000001" : "");
        peer.startPublish(message.topic(), publish.qos(), flags, packetId, properties, message.body());
    }

    private void handle(MqttPeer peer, Packet packet) throws IOException {
        note("got %.30s with packet id %d".formatted(packet, packet.id()));
        switch (packet.type()) {
            case "PUBLISH" -> accept(peer, packet);
            case "PUBACK", "PUBREC" -> answered(peer, packet);
            case "PUBCOMP" -> awaitingComplete.remove(packet.id());
            case "PUBREL" -> {
                awaitingRelease.remove(packet.id());
                peer.acknowledge(MqttPeer.PUBCOMP, packet.id());
            }
            default -> throw new IOException(packet.toString());
        }
    }

    private void accept(MqttPeer peer, Packet packet) throws IOException {
        Unit unit = newUnit();
        if (packet.qos() == 1) {
            unit.submitted();
            received(unit, subscription, packet.payload());
        } else if (awaitingRelease.add(packet.id())) {
            unit.confirmed();
            received(unit, subscription, packet.payload());
        }
        peer.acknowledge(packet.qos() == 1 ? MqttPeer.PUBACK : MqttPeer.PUBREC, packet.id());
    }

    private void answered(MqttPeer peer, Packet packet) throws IOException {
        Publish publish = unconfirmed.remove(packet.id());
        if (packet.rest().length == 0 || Byte.toUnsignedInt(packet.rest()[0]) < 0x80) {
            publish.unit().confirmed();
            if (publish.qos() == 2) {
                awaitingComplete.add(packet.id());
                peer.acknowledge(MqttPeer.PUBREL, packet.id());
            }
        } else if (!publish.unit().repeatable) {
            publish.unit().refused();
        }
    }
}
