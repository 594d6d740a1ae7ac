package io.reprise.broker.web.live;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.web.Call;
import io.reprise.broker.web.Spy;
import io.reprise.broker.web.TestEngine;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Publishes on the default VPN's subjects (topics) and shows the subscriptions that the application made. */
record Subjects(TestEngine engine) {
    /** A subscription in the engine. */
    record RecordedSubscription(LiveRequest request, LiveSubscription stream, Spy spy) {
        /** Ends the subscription from the broker's side. */
        void end(String reason) {
            ((Revocable) stream).revoke(reason);
        }

        boolean isClosed() {
            return calls("close") > 0;
        }

        long calls(String method) {
            return spy.calls(LiveSubscription.class, method)
                    .filter(call -> call.target() == stream)
                    .count();
        }
    }

    LiveSubjects live() {
        return engine.broker().vpn(Broker.DEFAULT_VPN).live();
    }

    /** Publishes retained guaranteed messages. */
    void publish(String subject, String... texts) {
        engine.publish(Stream.of(texts)
                .map(text -> Message.to(TopicName.of(subject))
                        .text(text)
                        .retained(true)
                        .build())
                .toArray(Message[]::new));
        awaitDispatch();
    }

    /** Publishes nine messages on {@code /a}, retaining only the third, and returns the JSON members of that retained message. */
    String publishSnapshotBehindHead() {
        for (int seq = 1; seq <= 9; seq++) {
            engine.publish(Message.to(TopicName.of("/a"))
                    .text("142")
                    .closure("c" + seq)
                    .retained(seq == 3)
                    .build());
        }
        return ("'message_type':'SNAPSHOT','content':'142','closure':'c3','published_millis':"
                        + engine.now().toEpochMilli() + ",'retained':true,'compressed':false,'epoch':" + epoch("/a")
                        + ",'seq':3,'qos':'GUARANTEED','head_epoch':" + epoch("/a") + ",'head_seq':9")
                .replace('\'', '"');
    }

    /**
     * Waits until earlier messages are in their subscribers' buffers. The engine answers a read only after dispatching
     * them.
     */
    void awaitDispatch() {
        live().snapshot(TopicName.of("/any"));
    }

    long epoch(String subject) {
        return live().snapshot(TopicName.of(subject)).orElseThrow().position().epoch();
    }

    /** Lets the recent messages that the broker keeps expire, so that a reconnecting subscriber cannot get all that it missed. */
    void expireHistory() {
        engine.advance(Duration.ofHours(1));
    }

    /** Returns all successful subscriptions, oldest first. */
    List<RecordedSubscription> subscriptions() {
        return engine.spy()
                .calls(LiveSubjects.class, "subscribe")
                .filter(Call::hasReturned)
                .map(call -> new RecordedSubscription(
                        call.argument(LiveRequest.class), call.result(LiveSubscription.class), engine.spy()))
                .toList();
    }
}
