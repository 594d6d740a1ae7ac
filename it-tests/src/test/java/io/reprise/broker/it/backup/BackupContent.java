package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.model.endpoint.EndpointKind;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Checks which messages of a {@link BackupLoad} a restored broker holds. */
final class BackupContent {
    private BackupContent() {}

    /**
     * Asserts that the restored broker has all work confirmed before the backup, no work begun after it, and no partial
     * transaction.
     */
    static void assertConsistentSnapshot(
            EmbeddedBroker restored, BackupLedger.LedgerSnapshot before, BackupLedger.LedgerSnapshot after)
            throws JMSException {
        Set<String> audit = BackupContent.drain(restored, BackupLoad.AUDIT);
        assertThat(audit).containsAll(before.stored());
        assertThat(after.attempted()).containsAll(audit);
        assertThat(audit).allMatch(name -> audit.contains(otherOfPair(name)), "has the other message of its pair");
        assertThat(audit).allMatch(name -> audit.contains(predecessor(name)), "has its publisher's previous message");

        Set<String> work = BackupContent.drain(restored, BackupLoad.WORK);
        assertThat(audit).containsAll(work);
        assertThat(work).doesNotContainAnyElementsOf(before.acknowledged());
        Set<String> neverReceived = new TreeSet<>(audit);
        neverReceived.removeAll(after.received());
        assertThat(work).containsAll(neverReceived);
    }

    static String otherOfPair(String name) {
        int dash = name.indexOf('-');
        return name.substring(0, dash + 1) + (Integer.parseInt(name.substring(dash + 1)) ^ 1);
    }

    /** Returns the name of the message that the same publisher sent just before. The first message is its own predecessor. */
    private static String predecessor(String name) {
        int dash = name.indexOf('-');
        return name.substring(0, dash + 1) + Math.max(0, Integer.parseInt(name.substring(dash + 1)) - 1);
    }

    /** Receives all messages and returns their names. Asserts that each arrives once, with its original body. */
    static Set<String> drain(EmbeddedBroker broker, String queue) throws JMSException {
        List<String> names = new ArrayList<>();
        long count = broker.administration()
                .endpointStatistics(EndpointKind.QUEUE, queue)
                .spooledMsgCount();
        try (Connection connection = broker.connectionFactory().createConnection();
                Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
                MessageConsumer consumer = session.createConsumer(session.createQueue(queue))) {
            connection.start();
            for (long i = 0; i < count; i++) {
                Message message = Objects.requireNonNull(consumer.receive(20_000));
                String name = BackupLoad.name(message);
                assertThat(((TextMessage) message).getText().equals(BackupLoad.body(name)))
                        .as("body of " + name)
                        .isTrue();
                names.add(name);
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
        assertThat(names).doesNotHaveDuplicates();
        return new TreeSet<>(names);
    }
}
