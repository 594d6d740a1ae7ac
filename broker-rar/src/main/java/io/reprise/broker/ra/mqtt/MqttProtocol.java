package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.spi.mqtt.MqttSessions;
import io.reprise.broker.model.work.SerialWork;
import io.reprise.broker.ra.wire.WireConnection;
import io.reprise.broker.ra.wire.WireContext;
import io.reprise.broker.ra.wire.WireHandler;
import io.reprise.broker.ra.wire.WireProtocol;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

public final class MqttProtocol implements WireProtocol {
    private final Sessions sessions;
    private final Future<?> reviews;

    public MqttProtocol(WireContext context) {
        sessions = new Sessions(context);
        MqttSessions.of(context.broker()).serve(new SessionAdministration(sessions));
        SerialWork review = new SerialWork(context.blockingPool(), sessions::reviewDue);
        reviews = context.timer().scheduleWithFixedDelay(review::signal, 0, 1, TimeUnit.SECONDS);
    }

    @Override
    public WireHandler accept(WireConnection wire) {
        MqttConnection connection = new MqttConnection(wire, sessions);
        connection.install();
        return connection;
    }

    @Override
    public void close() {
        reviews.cancel(false);
        MqttSessions.of(sessions.context().broker()).serve(null);
        sessions.close();
    }
}
