package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Message keys through Jakarta Messaging, inside the broker's JVM and with stock Qpid JMS. */
@Tag("no-linked-rerun")
class ClientKeysTest extends AmqpFixture {
    private final Queue keyed = createQueue(
            "keyed", Map.of("accessType", "non-exclusive", "groupOrderEnabled", true, "lastValueKey", "_AMQ_LVQ_NAME"));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dropsDuplicatesAndReplacesLastValues(boolean remote) throws JMSException {
        JMSContext context = open(remote, JMSContext.AUTO_ACKNOWLEDGE);
        context.createProducer().setProperty("JMS_Reprise_DuplicateId", "d").send(keyed, "once");
        context.createProducer().setProperty("_AMQ_DUPL_ID", "d").send(keyed, "twice");
        context.createProducer()
                .setProperty("_AMQ_LVQ_NAME", "k")
                .send(keyed, "old")
                .send(keyed, "new");

        JMSConsumer consumer = context.createConsumer(keyed);

        Message first = consumer.receive(WAIT_MILLIS);
        assertThat(first.getBody(String.class)).isEqualTo("once");
        assertThat(first.getStringProperty("JMS_Reprise_DuplicateId")).isEqualTo("d");
        assertThat(text(consumer)).isEqualTo("new");
        awaitDepth("keyed", 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void movesAndCancelsAScheduledMessageWhenTheTransactionCommits(boolean remote) {
        JMSContext context = open(remote, JMSContext.SESSION_TRANSACTED);
        for (String key : List.of("moved", "cancelled")) {
            context.createProducer()
                    .setDeliveryDelay(3_600_000)
                    .setProperty("JMS_Reprise_ScheduleKey", key)
                    .send(keyed, "later");
        }
        context.commit();
        Runnable change = () -> {
            context.createProducer()
                    .setProperty("JMS_Reprise_ScheduleKey", "moved")
                    .send(keyed, "now");
            context.createProducer()
                    .setProperty("JMS_Reprise_CancelScheduled", "cancelled")
                    .send(keyed, "");
        };

        change.run();
        context.rollback();
        assertThat(statistics("keyed").delayedMsgCount()).isEqualTo(2);
        change.run();
        context.commit();

        assertThat(statistics("keyed").spooledMsgCount()).isOne();
        assertThat(text(context.createConsumer(keyed))).isEqualTo("now");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void competingListenersHandleEachGroupInOrder(boolean remote) {
        List<Integer> handled = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 4; i++) {
            open(remote, JMSContext.AUTO_ACKNOWLEDGE).createConsumer(keyed).setMessageListener(message -> {
                try {
                    handled.add(Integer.valueOf(message.getBody(String.class)));
                } catch (JMSException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
        JMSContext sender = open(remote, JMSContext.SESSION_TRANSACTED);

        for (int i = 0; i < 120; i++) {
            sender.createProducer().setProperty("JMSXGroupID", "g" + i % 3).send(keyed, "" + i);
        }
        sender.commit();

        until(() -> handled.size() == 120);
        IntStream.range(0, 3)
                .forEach(group ->
                        assertThat(handled).filteredOn(i -> i % 3 == group).isSorted());
    }

    @Test
    void aTransactionContinuesItsGroupWithANewConsumer() {
        local().createProducer()
                .setProperty("JMSXGroupID", "g")
                .send(keyed, "0")
                .send(keyed, "1");
        JMSContext context = open(false, JMSContext.SESSION_TRANSACTED);

        for (String expected : List.of("0", "1")) {
            try (JMSConsumer consumer = context.createConsumer(keyed)) {
                assertThat(text(consumer)).isEqualTo(expected);
            }
        }
    }

    private JMSContext open(boolean remote, int mode) {
        return remote ? context("?jms.prefetchPolicy.all=5", mode) : closedLater(local().createContext(mode));
    }
}
