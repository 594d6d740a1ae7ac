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
 * until the deliveries are recorded in the log. Then it halts or is killed, without closing anything.
 */
final class HoldingProcess {
    /** Far longer than the age at which the next log entry records a delivery as presented. */
    private static final Duration MARKED_BY_THEN = Duration.ofMillis(20);

    private static final String HOLDS = "holds";
    private static final int HALTED = 137;
    private static final long LONG = 20_000;

    private HoldingProcess() {}

    /** A queue to receive from, and the acknowledge mode of the session. */
    record Held(String queue, int mode) {}

    /** Runs a process that halts in application code while it holds the message. */
    static void runUntilItHalts(TestSchema database, Held held) throws IOException, InterruptedException {
        try (JavaProcess process = start(database, "halt", List.of(held))) {
            if (process.exitStatus() != HALTED || !process.said().contains(HOLDS)) {
                throw new AssertionError(String.join("\n", process.said()));
            }
        }
    }

    /** Runs a process and kills it while it holds the messages. */
    static void runAndKill(TestSchema database, List<Held> held) throws IOException {
        try (JavaProcess process = start(database, "hold", held)) {
            process.awaitLine(HOLDS);
        }
    }

    private static JavaProcess start(TestSchema database, String ending, List<Held> held) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of(database.jdbcUrl(), database.user(), database.password(), ending));
        held.forEach(one -> arguments.addAll(List.of(one.queue(), Integer.toString(one.mode()))));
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
        System.out.println(HOLDS);
        System.out.flush();
        if (args[3].equals("halt")) {
            Runtime.getRuntime().halt(HALTED);
        }
        // Wait to be killed. Standard input ends if the parent process exits.
        while (System.in.read() >= 0) {}
    }

    private static void receive(Session session, String queue) throws JMSException {
        Message message = session.createConsumer(session.createQueue(queue)).receive(LONG);
        if (message == null) {
            throw new IllegalStateException("Nothing came from " + queue);
        }
    }

    /**
     * Publishes until the deliveries are recorded on disk. A log entry records every delivery that has reached a
     * minimum age when the entry is started [LOG.md L24].
     */
    private static void publishUntilMarked(EmbeddedBroker broker, Connection connection) throws JMSException {
        long presented = System.nanoTime();
        try (Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
                MessageProducer producer = session.createProducer(broker.createQueue("elsewhere"))) {
            long begun;
            do {
                begun = System.nanoTime();
                producer.send(session.createMessage());
            } while (begun - presented < MARKED_BY_THEN.toNanos());
        }
    }
}
