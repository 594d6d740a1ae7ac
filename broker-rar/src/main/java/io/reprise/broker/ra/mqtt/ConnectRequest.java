package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_METHOD;
import static io.netty.handler.codec.mqtt.MqttProperties.RECEIVE_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.SESSION_EXPIRY_INTERVAL;

import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.reprise.broker.model.session.SessionChange;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The session parameters of a CONNECT. {@code assignedId} is set if the broker chose the client id, and
 * {@code expirySeconds} is as requested, before the broker's limit applies. The subscriptions of a {@code bridge} are no-local and keep
 * RETAIN, options that MQTT 3.1.1 has no other way to ask for.
 */
record ConnectRequest(
        String clientId,
        boolean assignedId,
        boolean cleanStart,
        boolean bridge,
        long expirySeconds,
        int keepAliveSeconds,
        int receiveMaximum,
        @Nullable Will will) {
    private static final int DEFAULT_RECEIVE_MAXIMUM = 65_535;

    static ConnectRequest of(MqttConnectMessage connect, boolean version5, boolean bridge) {
        PacketProperties properties =
                new PacketProperties(connect.variableHeader().properties());
        MqttException.require(
                !properties.has(AUTHENTICATION_METHOD),
                Reason.BAD_AUTHENTICATION_METHOD,
                "Enhanced authentication is not supported; send a user name and password");
        MqttException.require(
                !properties.has(AUTHENTICATION_DATA),
                Reason.PROTOCOL_ERROR,
                "Authentication data requires an authentication method");
        boolean clean = connect.variableHeader().isCleanSession();
        String given = connect.payload().clientIdentifier();
        MqttException.require(
                version5 || clean || !given.isEmpty(),
                Reason.INVALID_CLIENT_ID,
                "A persistent session requires a client id");
        MqttException.require(
                given.length() <= SessionChange.MAX_ID_CHARACTERS,
                Reason.INVALID_CLIENT_ID,
                "A client id may have at most " + SessionChange.MAX_ID_CHARACTERS + " characters");
        String clientId = given.isEmpty() ? "auto-" + UUID.randomUUID() : given;
        return new ConnectRequest(
                clientId,
                given.isEmpty(),
                clean,
                bridge,
                properties.number(SESSION_EXPIRY_INTERVAL, version5 || clean ? 0 : Long.MAX_VALUE),
                connect.variableHeader().keepAliveTimeSeconds(),
                (int) properties.number(RECEIVE_MAXIMUM, DEFAULT_RECEIVE_MAXIMUM),
                connect.variableHeader().isWillFlag() ? Will.of(connect, clientId) : null);
    }
}
