package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Sends a large message. The text is its id, its form and its size in MB, separated by commas. */
@JMSDestinationDefinition(name = "java:/queue/scans", interfaceName = "jakarta.jms.Queue", destinationName = "Scans")
@JMSDestinationDefinition(
        name = "java:/queue/archive",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Archive")
@WebServlet("/send")
public class LargeServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    private JMSContext context;

    @Resource(lookup = "java:/queue/scans")
    private Queue toBean;

    @Resource(lookup = "java:/queue/archive")
    private Queue toConsumer;

    @Override
    protected void run(String text, PrintWriter out) throws Exception {
        String[] request = text.split(",", -1);
        String form = request[1];
        PatternStream body = new PatternStream(Integer.parseInt(request[2]) * 1_000_000);
        jakarta.jms.Message message = create(form, body);
        message.setJMSCorrelationID(request[0]);
        message.setJMSType(form);
        if (form.startsWith("JMS_AMQ_")) {
            context.createProducer().send(toConsumer, message);
            Received.add(request[0] + " " + receive(form));
        } else {
            context.createProducer().send(toBean, message);
        }
    }

    private jakarta.jms.Message create(String form, PatternStream body) throws Exception {
        if (form.equals("text")) {
            return context.createTextMessage(new String(body.readAllBytes(), StandardCharsets.US_ASCII));
        }
        BytesMessage message = context.createBytesMessage();
        if (form.equals("bytes")) {
            message.writeBytes(body.readAllBytes());
        } else {
            message.setObjectProperty("JMS_AMQ_InputStream", body);
        }
        return message;
    }

    private String receive(String property) throws Exception {
        try (JMSConsumer consumer = context.createConsumer(toConsumer)) {
            PatternStream.Check check = new PatternStream.Check();
            consumer.receive(RECEIVE_TIMEOUT_MILLIS).setObjectProperty(property, check);
            return check.awaitClose(RECEIVE_TIMEOUT_MILLIS) ? check.toString() : "not closed";
        }
    }
}
