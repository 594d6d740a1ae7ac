package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.vpn.FaultLedger.Event;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.MessageVpn;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The clients of the fault campaign: publishers fill one queue, a transaction moves each message to another, and a consumer drains it. */
@NullMarked
final class FaultWorkload {
    static final String OUT = "out";

    private static final Duration IDLE = Duration.ofMillis(100);
    private static final Duration PACE = Duration.ofMillis(20);

    private final BrokerNode node;
    private final Consumer<String> ledger;

    FaultWorkload(BrokerNode node, Consumer<String> ledger) {
        this.node = node;
        this.ledger = ledger;
    }

    /** Runs a broker with its clients until standard input ends. The arguments are the JDBC URL, a unique name and a log file. */
    public static void main(String[] arguments) throws IOException {
        PrintStream ledger = System.out;
        System.setErr(new PrintStream(arguments[2], StandardCharsets.UTF_8));
        System.setOut(System.err);
        DatabaseOptions options = DatabaseOptions.defaults()
                .withOwnerSilence(Duration.ofSeconds(2))
                .withIdleTransaction(Duration.ofSeconds(2));
        FaultWorkload workload =
                new FaultWorkload(new BrokerNode(arguments[0], options), line -> ledger.print(line + "\n"));
        AtomicLong sent = new AtomicLong();
        Runnable publisher = () -> workload.publish(arguments[1] + "-" + sent.incrementAndGet());
        for (Runnable client : List.of(publisher, publisher, workload::forward, workload::consume)) {
            new Thread(() -> workload.repeat(client)).start();
        }
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private void repeat(Runnable client) {
        while (true) {
            try {
                if (node.serves(Broker.DEFAULT_VPN)) {
                    client.run();
                }
            } catch (BrokerException fault) {
                System.err.println("Client retries after: " + fault.getMessage());
            }
            LockSupport.parkNanos(PACE.toNanos());
        }
    }

    private void publish(String key) {
        recordEvent(Event.SENDING, key);
        recordEvent(node.publish(body(key)), Event.STORED, Event.REJECTED, key);
    }

    /** One body in a hundred is large enough to be uploaded in chunks. */
    private static String body(String key) {
        return (key + " ").repeat(key.endsWith("00") ? 60_000 : 50);
    }

    /** Forwards until the queue is empty, every third message in two phases. */
    void forward() {
        MessageVpn vpn = node.vpn();
        vpn.preparedBranches().forEach(branch -> vpn.commitPrepared(branch).orThrow());
        drain(BrokerNode.QUEUE, delivery -> {
            WorkUnit unit = WorkUnit.acknowledging(delivery).publish(TestVpn.message(OUT, TestVpn.text(delivery)));
            if (delivery.msgId() % 3 == 0) {
                BranchId branch =
                        new BranchId(1, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8), new byte[1]);
                vpn.prepare(branch, unit).orThrow();
                vpn.commitPrepared(branch).orThrow();
            } else {
                vpn.commit(unit).orThrow();
            }
        });
    }

    /** Consumes until the queue is empty. */
    void consume() {
        drain(OUT, delivery -> {
            String text = TestVpn.text(delivery);
            String key = text.substring(0, text.indexOf(' '));
            recordEvent(text.equals(body(key)) ? Event.RECEIVED : Event.DAMAGED, key + " " + delivery.msgId());
            CommitOutcome outcome = node.vpn().commit(WorkUnit.acknowledging(delivery));
            recordEvent(outcome, Event.ACKNOWLEDGED, Event.ACK_REJECTED, key);
            outcome.orThrow();
        });
    }

    private void drain(String queue, Consumer<Delivery> handler) {
        try (Flow flow = node.vpn().bind(new BindRequest(EndpointKind.QUEUE, queue, "campaign"));
                DeliverySession session = flow.openSession()) {
            for (Delivery next = session.receive(IDLE); next != null; next = session.receive(IDLE)) {
                handler.accept(next);
            }
        }
    }

    /** Records an outcome. An unknown outcome is not recorded, just as if the process had been killed. */
    private void recordEvent(CommitOutcome outcome, Event stored, Event rejected, String key) {
        if (outcome instanceof CommitOutcome.Stored) {
            recordEvent(stored, key);
        } else if (outcome instanceof CommitOutcome.Rejected) {
            recordEvent(rejected, key);
        }
    }

    private void recordEvent(Event event, String fields) {
        ledger.accept(event + " " + fields);
    }
}
