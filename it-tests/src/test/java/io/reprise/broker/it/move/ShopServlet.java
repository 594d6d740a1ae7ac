package io.reprise.broker.it.move;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends and receives numbered messages with the standard API, in one local transaction per request. */
@WebServlet("/*")
@SuppressWarnings("BanJNDI") // The test gives the names.
public class ShopServlet extends HttpServlet {
    static final String BEGIN = "begin";
    static final String COMMITTED = "committed";

    private static final long serialVersionUID = 1L;
    private static final long DAY_MILLIS = 86_400_000;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String name = request.getParameter("name");
        int count = Integer.parseInt(request.getParameter("count"));
        boolean sends = request.getPathInfo().equals("/send");
        try (Connection connection = InitialContext.<ConnectionFactory>doLookup(request.getParameter("factory"))
                .createConnection()) {
            if (name.matches("audit|padded")) {
                connection.setClientID("shop");
            }
            connection.start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            List<String> lines = sends
                    ? send(session, name, Integer.parseInt(request.getParameter("first")), count)
                    : receive(session, name, count, request.getPathInfo().equals("/receive"));
            lines.forEach(response.getWriter()::println);
        } catch (JMSException | NamingException | RuntimeException e) {
            response.setStatus(503);
            response.getWriter().println(e);
        }
    }

    private static List<String> send(Session session, String name, int first, int count)
            throws JMSException, NamingException {
        MessageProducer producer = session.createProducer(InitialContext.<Destination>doLookup("java:/jms/" + name));
        producer.setDeliveryDelay(name.equals("later") ? DAY_MILLIS : 0);
        List<String> sent = new ArrayList<>();
        for (int number = first; number < first + count; number++) {
            Message message = Bodies.create(session, number);
            message.setIntProperty("number", number);
            message.setBooleanProperty("fifth", number % 5 == 0);
            message.setStringProperty("JMSXGroupID", "customer-" + number % 7);
            message.setJMSCorrelationID("request-" + number);
            producer.setTimeToLive(timeToLiveMillis(name, number));
            producer.send(message);
            sent.add(describe(message, true));
        }
        session.commit();
        return sent;
    }

    /** Fleeting messages expire out of order, so that some of each batch do while it crosses. */
    private static long timeToLiveMillis(String name, int number) {
        if (name.equals("fleeting")) {
            return 1_000 + number * 7_919L % 8_000;
        }
        return name.matches("orders|news") && number % 11 == 0 ? DAY_MILLIS : 0;
    }

    /** Notes the messages in a file before the commit, whose answer a kill can lose. */
    private static List<String> receive(Session session, String name, int count, boolean commit)
            throws JMSException, NamingException, IOException {
        MessageConsumer consumer = switch (name) {
            case "audit" -> session.createDurableConsumer(InitialContext.doLookup("java:/jms/news"), name, null, true);
            case "padded" ->
                session.createDurableConsumer(
                        InitialContext.doLookup("java:/jms/news"), name, " JMSPriority > 3\n", true);
            case "padded-shared" ->
                session.createSharedDurableConsumer(InitialContext.doLookup("java:/jms/news"), name, "number >= 0\n");
            case "fifths", "newcomer" ->
                session.createSharedDurableConsumer(
                        InitialContext.doLookup("java:/jms/news"), name, "fifth = TRUE AND JMSPriority > 1");
            default -> session.createConsumer(InitialContext.doLookup("java:/jms/" + name));
        };
        List<String> received = new ArrayList<>();
        for (Message message; received.size() < count && (message = consumer.receive(200)) != null; ) {
            received.add(describe(message, Bodies.isIntact(message, message.getIntProperty("number"))));
        }
        if (commit) {
            note(name, BEGIN + "\n" + String.join("\n", received));
            session.commit();
            note(name, COMMITTED);
        } else {
            session.rollback();
        }
        return received;
    }

    static void note(String name, String lines) throws IOException {
        Files.writeString(
                Path.of(System.getProperty("jboss.home.dir"), name + ".receipts"),
                lines.strip() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Reprise counts a time to live from its commit, so only an expiry that Artemis assigned is exact. */
    static String describe(Message message, boolean intact) throws JMSException {
        String id =
                Objects.requireNonNullElse(message.getStringProperty("NATIVE_MESSAGE_ID"), message.getJMSMessageID());
        Object expiry = id.matches("ID:[0-9a-f-]{36}") ? message.getJMSExpiration() : message.getJMSExpiration() > 0;
        return "%d %s %s %d %s %s %s"
                .formatted(
                        message.getIntProperty("number"),
                        intact ? "intact" : "damaged",
                        id,
                        message.getJMSTimestamp(),
                        expiry,
                        message.getStringProperty("JMSXGroupID"),
                        message.getJMSCorrelationID());
    }
}
