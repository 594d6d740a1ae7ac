package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.Consumers.receive;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.vpn.FaultLedger.Event;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Broker;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The clients of the fault campaign: publishers fill one queue, a transaction moves each message to another, and a consumer drains it. */
@NullMarked
final class FaultWorkload {
    static final String OUT = "out";

    private static final Duration IDLE = Duration.ofMillis(100);
    private static final Duration PACE = Duration.ofMillis(20);

    /** How many threads publish, and the body sizes that they use in turn. */
    enum Load {
        /** One body in a hundred is large enough to be uploaded in chunks. */
        MOSTLY_SMALL(
                2,
                Stream.concat(Stream.of(700_000), Collections.nCopies(99, 600).stream())
                        .toList()),
        /** Bodies that share an entry, that fill one, and that take one chunk or several. */
        MIXED_SIZES(4, List.of(100, 1_000_000, 10_000, 300_000, 3_000_000, 1_000, 100_000, 1_100_000, 40_000, 600_000));

        private final int publishers;

        @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
        private final List<Integer> sizesBytes;

        Load(int publishers, List<Integer> sizesBytes) {
            this.publishers = publishers;
            this.sizesBytes = sizesBytes;
        }

        List<Integer> sizesBytes() {
            return sizesBytes;
        }

        /** A key ends with the size of its body. */
        private String key(String process, long number) {
            return process + "-" + number + "/" + sizesBytes.get((int) (number % sizesBytes.size()));
        }
    }

    private final BrokerNode node;
    private final Consumer<String> ledger;

    FaultWorkload(BrokerNode node, Consumer<String> ledger) {
        this.node = node;
        this.ledger = ledger;
    }

    /** Runs a broker with its clients until standard input ends. The arguments are the JDBC URL, a unique name, a log file and the load. */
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
        Load load = Load.valueOf(arguments[3]);
        Runnable publisher = () -> workload.publish(load.key(arguments[1], sent.incrementAndGet()));
        List<Runnable> clients = new ArrayList<>(Collections.nCopies(load.publishers, publisher));
        clients.addAll(List.of(workload::forward, workload::consume));
        for (Runnable client : clients) {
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

    static int sizeBytes(String key) {
        return Integer.parseInt(key.substring(key.indexOf('/') + 1));
    }

    /** Repeats the key with its position, so that a part from another body or another position is noticed. */
    private static String body(String key) {
        int sizeBytes = sizeBytes(key);
        StringBuilder body = new StringBuilder(sizeBytes + 2 * key.length());
        while (body.length() < sizeBytes) {
            body.append(key).append(' ').append(body.length()).append(' ');
        }
        return body.substring(0, sizeBytes);
    }

    /** Forwards until the queue is empty, every third message in two phases. */
    void forward() {
        VpnSpi vpn = node.vpn();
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
        try (ConsumerFlow flow = node.bind(new BindRequest(EndpointKind.QUEUE, queue, "campaign"));
                ConsumerSession session = flow.openSession()) {
            for (Delivery next = receive(session, IDLE); next != null; next = receive(session, IDLE)) {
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
