package io.reprise.broker.it.release;

import static io.reprise.broker.it.release.SampleData.DEFAULTS;
import static io.reprise.broker.it.release.SampleData.message;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.spi.consumer.ProbingFlow;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/** The part of {@link SampleData} that needs format level 3. {@link SchemaV24Checks} checks it. */
record SchemaV24Data(SampleData data, BrokerSpi broker, Caller caller) {
    static final String HALF_AN_EMOJI = "a\ud83d";
    static final SubscriberText SUBSCRIBER = new SubscriberText("jms.topic.news", " a = 1 ", true);

    /** Requires the replay log. */
    void write() {
        stoppedRecovery("stopped");
        recoveries().redo(stoppedRecovery("redoing"), RecoveryOptions.DROP_SENDS);
        process("redoing", "b");
        recoveries().cancel(stoppedRecovery("cancelled"));
        pausedBean();
        Transfers transfers = broker.routing().transfers(caller.vpnName());
        transfers.adoptSubscription("reader", TopicFilter.of("news"), "a = 1");
        transfers.noteSubscriber("reader", TopicFilter.of("news"), "a = 1", SUBSCRIBER);
        data.createQueue("emoji", DEFAULTS);
        data.publish(message("emoji/1", "").property("cut", HALF_AN_EMOJI));
    }

    static ConsumerFlow bindBean(BrokerSpi broker, String vpnName) {
        ConsumerFlow flow =
                broker.redelivery().bindFlow(Caller.application(vpnName), new BindRequest(QUEUE, "paused", "Mailer#1"));
        probing(flow).enableProbes(new PausePolicy("Mailer", 1, Duration.ofHours(1), true), () -> {});
        return flow;
    }

    static ProbingFlow probing(ConsumerFlow flow) {
        return (ProbingFlow) FlowDecorator.unwrap(flow);
    }

    /** The messages are published to the queues a, a, b and b, and are consumed in another order. Each transaction sends a receipt. */
    private long stoppedRecovery(String point) {
        Stream.of("-a", "-b", "-receipts").forEach(suffix -> data.createQueue(point + suffix, DEFAULTS));
        Stream.of("a1", "a2", "b1", "b2")
                .forEach(text -> data.publish(message(point + "-" + text.charAt(0) + "/1", text)));
        EndpointNames queues = EndpointNames.ofQueues(point + "-a", point + "-b");
        broker.replay()
                .restorePoints(caller)
                .create(RestorePointRequest.named(point).of(queues));
        Stream.of("b", "a", "b", "a").forEach(queue -> process(point, queue));
        long id = recoveries()
                .begin(new RecoveryRequest(point, queues, RecoveryOptions.DROP_SENDS))
                .id();
        await().until(() -> recoveries().get(id).state() == RecoveryState.STOPPED);
        return id;
    }

    private void process(String point, String queue) {
        data.receive(point + "-" + queue, 1, delivery -> data.vpn.commit(withReceipt(point, delivery)));
    }

    static WorkUnit withReceipt(String point, Delivery delivery) {
        return WorkUnit.acknowledging(delivery)
                .publish(message(point + "-receipts/1", "done").build());
    }

    private void pausedBean() {
        data.createQueue("paused", DEFAULTS);
        data.publish(message("paused/1", "mail"));
        try (ConsumerFlow flow = bindBean(broker, caller.vpnName())) {
            ConsumerSession session = flow.openSession();
            var delivery = Objects.requireNonNull(session.takeNow(Receive.poll()));
            session.present(delivery);
            probing(flow).markOutage(delivery.msgId(), "the mail server is down");
            data.vpn.fail(delivery).await().orThrow();
            await().until(() -> probing(flow).pause().isPresent());
        }
    }

    private Recoveries recoveries() {
        return broker.replay().recoveries(caller);
    }
}
