package io.reprise.broker.it.wire;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import java.util.Arrays;

/** The text and the binary message that each sender of {@link ProtocolMatrixIT} publishes. Used inside and outside the server. */
final class MatrixMessages {
    static final String TEXT = "Grüße € \uD83D\uDE00";
    static final byte[] BYTES = {0, -1, -128, 10};

    static final String TRACE_PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    static final String TRACE_STATE = "shop=1,other=2";

    private MatrixMessages() {}

    static void publish(JMSContext context, String sender) {
        Topic topic = context.createTopic("matrix/" + sender);
        context.createProducer()
                .setJMSCorrelationID("order-17")
                .setJMSReplyTo(context.createTopic("replies/1"))
                .setProperty("sender", sender)
                .setProperty("amount", 42)
                .setProperty("traceparent", TRACE_PARENT)
                .setProperty("tracestate", TRACE_STATE)
                .send(topic, TEXT)
                .send(topic, BYTES);
    }

    static String describe(Message message) throws JMSException {
        return describe(
                        ((Topic) message.getJMSDestination()).getTopicName(),
                        message.getBody(Object.class),
                        message.getJMSCorrelationID(),
                        ((Topic) message.getJMSReplyTo()).getTopicName(),
                        message.getStringProperty("sender"),
                        message.getObjectProperty("amount"))
                + trace(message.getStringProperty("traceparent"), message.getStringProperty("tracestate"));
    }

    /** @param body a string or a byte array */
    static String describe(
            String topic, Object body, String correlationId, String replyTo, String sender, Object amount) {
        return Arrays.deepToString(new Object[] {
            topic,
            body,
            correlationId,
            replyTo,
            sender,
            amount,
            amount.getClass().getSimpleName()
        });
    }

    static String trace(String parent, String state) {
        return " in trace " + parent + " " + state;
    }
}
