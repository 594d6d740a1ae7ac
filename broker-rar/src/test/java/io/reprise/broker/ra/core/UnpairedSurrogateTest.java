package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests text with half an emoji, as {@code substring} leaves it. */
@Tag("no-linked-rerun")
class UnpairedSurrogateTest extends CoreFixture {
    private static final String CUT = "\uDE00ü😀\uD7FF\uFFFD\uD83D\uD83D";

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void everyPartOfAMessageArrivesUnchanged(boolean remoteSender, boolean remoteReceiver) throws JMSException {
        send(remoteSender ? context() : local());

        assertReceived(remoteReceiver ? context() : local(), CUT);
    }

    @Test
    void keysAndSelectorsTellTwoHalvesApart() {
        JMSContext context = context();
        for (String key : List.of("a\uD83D", "a\uD83E", "a\uD83D")) {
            context.createProducer()
                    .setProperty("_AMQ_DUPL_ID", key)
                    .setProperty("cut", key)
                    .send(orders, key);
        }

        assertThat(statistics("orders").spooledMsgCount()).isEqualTo(2);
        assertThat(text(context.createConsumer(orders, "cut = 'a\uD83E'"))).isEqualTo("a\uD83E");
    }

    private static void send(JMSContext context) throws JMSException {
        Queue queue = context.createQueue("orders");
        StreamMessage stream = context.createStreamMessage();
        stream.writeString(CUT);
        stream.writeString((CUT + " ").repeat(10));
        context.createProducer()
                .setProperty("cut", CUT)
                .setProperty("JMSXGroupID", CUT)
                .setJMSCorrelationID(CUT)
                .setJMSType(CUT)
                .send(queue, CUT);
        context.createProducer()
                .send(queue, (CUT + " ").repeat(70_000))
                .send(queue, Map.of(CUT, CUT))
                .send(queue, stream);
    }

    private static void assertReceived(JMSContext context, String expected) throws JMSException {
        try (JMSConsumer consumer = context.createConsumer(context.createQueue("orders"))) {
            Message first = consumer.receive(WAIT_MILLIS);
            assertThat(List.of(
                            first.getBody(String.class),
                            first.getStringProperty("cut"),
                            first.getStringProperty("JMSXGroupID"),
                            first.getJMSCorrelationID(),
                            first.getJMSType()))
                    .containsOnly(expected);
            assertThat(text(consumer)).isEqualTo((expected + " ").repeat(70_000));
            assertThat((Object) consumer.receiveBody(Map.class, WAIT_MILLIS)).isEqualTo(Map.of(expected, expected));
            StreamMessage stream = (StreamMessage) consumer.receive(WAIT_MILLIS);
            assertThat(stream.readString()).isEqualTo(expected);
            assertThat(stream.readString()).isEqualTo((expected + " ").repeat(10));
        }
    }
}
