package io.reprise.broker.it.redelivery;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An application with an embedded broker in a separate JVM. It receives one message from each given queue and waits
 * until the deliveries are stored in the database. Then it halts or is killed, without closing anything.
 */
final class HoldingProcess {
    /** Far longer than the age from which the next commit also stores an unacknowledged delivery, so that it counts after a crash. */
    private static final Duration DELIVERY_MARK_WAIT = Duration.ofMillis(20);

    private static final String READY_LINE = "holds";
    private static final int HALT_EXIT_CODE = 137;
    private static final long TIMEOUT_MILLIS = 20_000;

    private HoldingProcess() {}

    /** A queue to receive from, and the acknowledge mode of the session. */
    record ConsumerSpec(String queue, int mode) {}

    /** Runs a process that halts in application code while it holds the message. */
    static void runUntilItHalts(TestSchema database, ConsumerSpec consumer) throws IOException, InterruptedException {
        try (JavaProcess process = start(database, "halt", List.of(consumer))) {
            if (process.exitStatus() != HALT_EXIT_CODE || !process.outputLines().contains(READY_LINE)) {
                throw new AssertionError(String.join("\n", process.outputLines()));
            }
        }
    }

    /** Runs a process and kills it while it holds the messages. */
    static void runAndKill(TestSchema database, List<ConsumerSpec> consumers) throws IOException {
        try (JavaProcess process = start(database, "hold", consumers)) {
            process.awaitLine(READY_LINE);
        }
    }

    private static JavaProcess start(TestSchema database, String exitMode, List<ConsumerSpec> consumers)
            throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of(database.jdbcUrl(), database.user(), database.password(), exitMode));
        consumers.forEach(spec -> arguments.addAll(List.of(spec.queue(), Integer.toString(spec.mode()))));
        return JavaProcess.start(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1"), HoldingProcess.class, arguments);
    }

    /**
     * Takes the JDBC URL, user, password and {@code halt} or {@code hold}, then a name and an acknowledge mode for each
     * queue.
     */
    public static void main(String[] args) throws JMSException, IOException {
        EmbeddedBroker broker = EmbeddedBroker.start(args[0], args[1], args[2]);
        Connection connection = broker.connectionFactory().createConnection();
        connection.start();
        for (int i = 4; i < args.length; i += 2) {
            receive(connection.createSession(Integer.parseInt(args[i + 1])), args[i]);
        }
        publishUntilMarked(broker, connection);
        System.out.println(READY_LINE);
        System.out.flush();
        if (args[3].equals("halt")) {
            Runtime.getRuntime().halt(HALT_EXIT_CODE);
        }
        // Wait to be killed. Standard input ends if the parent process exits.
        while (System.in.read() >= 0) {}
    }

    private static void receive(Session session, String queue) throws JMSException {
        Message message = session.createConsumer(session.createQueue(queue)).receive(TIMEOUT_MILLIS);
        if (message == null) {
            throw new IllegalStateException("Nothing came from " + queue);
        }
    }

    /**
     * Publishes until the deliveries are stored, so that they count after a crash. Each commit also stores every
     * unacknowledged delivery that has reached a minimum age when the commit starts [LOG.md L24].
     */
    private static void publishUntilMarked(EmbeddedBroker broker, Connection connection) throws JMSException {
        long presentedNanos = System.nanoTime();
        try (Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
                MessageProducer producer = session.createProducer(broker.createQueue("elsewhere"))) {
            long sendStartNanos;
            do {
                sendStartNanos = System.nanoTime();
                producer.send(session.createMessage());
            } while (sendStartNanos - presentedNanos < DELIVERY_MARK_WAIT.toNanos());
        }
    }
}
