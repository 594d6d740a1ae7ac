package io.reprise.broker.engine.vpn;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.publish.WorkUnit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A broker on a settable clock, with the queues {@code q} and {@code r} that allow three deliveries. */
abstract class ReceiverFixture {
    final SettableClock clock = new SettableClock();
    final RecordingHandler.Tasks tasks = new RecordingHandler.Tasks();
    InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings);

    @BeforeEach
    void createQueues() {
        for (String name : List.of("dead", "q", "r")) {
            broker.administration()
                    .createEndpoint(
                            EndpointKind.QUEUE,
                            name,
                            TestVpn.queue()
                                    .with(Map.of(
                                            "accessType",
                                            "non-exclusive",
                                            "maxRedelivery",
                                            3L,
                                            "deadMsgQueue",
                                            name.equals("dead") ? "" : "dead")),
                            TestVpn.filters(name));
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    void set(String attribute, Object value) {
        VpnAdministration administration = broker.administration();
        EndpointView view = administration.endpoint(EndpointKind.QUEUE, "q").orElseThrow();
        administration.changeEndpoint(
                EndpointKind.QUEUE, "q", view.settings().with(Map.of(attribute, value)), view.version());
    }

    void publish(String queue, String... texts) {
        for (String text : texts) {
            broker.vpn()
                    .commit(WorkUnit.publishing(TestVpn.message(queue, text)))
                    .orThrow();
        }
    }

    Flow bind(String queue) {
        return broker.vpn().bind(new BindRequest(EndpointKind.QUEUE, queue, "test"));
    }

    void run() {
        tasks.run(broker);
    }

    /** Each message as {@code text:counted attempts}, or {@code text:reason} if it is a dead letter. */
    List<String> backlog(String queue) {
        run();
        List<String> all = new ArrayList<>();
        Browse browse = broker.vpn().browse(EndpointKind.QUEUE, queue, "");
        for (StoredMessage next = browse.next(); next != null; next = browse.next()) {
            all.add(new String(next.message().body(), StandardCharsets.UTF_8) + ":"
                    + next.deadLetter()
                            .map(letter -> letter.reason().text())
                            .orElse(String.valueOf(next.deliveryCount() - 1)));
        }
        return all;
    }
}
