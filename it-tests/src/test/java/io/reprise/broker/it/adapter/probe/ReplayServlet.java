package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.StringJoiner;

/**
 * Sends and receives for the replay tests. If the broker rejects a call, the response is the error message.
 * <ul>
 *   <li>{@code POST /replay?topic=…&text=…} publishes the texts.
 *   <li>{@code GET /replay?queue=…&count=n} receives n messages, tries one more receive without waiting, and returns
 *       the names.
 *   <li>{@code GET /replay?browse=…} and {@code ?send=…} try to browse or send to the queue.
 * </ul>
 */
@WebServlet("/replay")
public class ReplayServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final long RECEIVE_TIMEOUT_MILLIS = 30_000;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient ConnectionFactory factory;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) {
        try (JMSContext context = factory.createContext()) {
            for (String text : request.getParameterValues("text")) {
                context.createProducer()
                        .setProperty("colour", "red")
                        .setJMSCorrelationID("about-" + text.split(" ", -1)[0])
                        .send(context.createTopic(request.getParameter("topic")), text);
            }
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain; charset=utf-8");
        try (JMSContext context = factory.createContext()) {
            response.getWriter().print(handle(context, request));
        } catch (JMSException | JMSRuntimeException rejection) {
            response.getWriter().print(rejection.getMessage());
        }
    }

    private static String handle(JMSContext context, HttpServletRequest request) throws JMSException {
        String browse = request.getParameter("browse");
        String send = request.getParameter("send");
        if (browse != null) {
            context.createBrowser(context.createQueue(browse)).getEnumeration();
            return "browses";
        }
        if (send != null) {
            context.createProducer().send(context.createQueue(send), "x");
            return "sent";
        }
        return receiveNames(context, request.getParameter("queue"), Integer.parseInt(request.getParameter("count")));
    }

    private static String receiveNames(JMSContext context, String queue, int count) throws JMSException {
        StringJoiner names = new StringJoiner(" ");
        try (JMSConsumer consumer = context.createConsumer(context.createQueue(queue))) {
            for (int i = 0; i < count; i++) {
                names.add(describe(consumer.receive(RECEIVE_TIMEOUT_MILLIS)));
            }
            names.add(describe(consumer.receiveNoWait()));
        }
        return names.toString();
    }

    private static String describe(Message message) throws JMSException {
        if (message == null) {
            return "nothing";
        }
        String name = message.getBody(String.class).split(" ", -1)[0];
        return name + "#" + message.getIntProperty("JMSXDeliveryCount") + (message.getJMSRedelivered() ? " again" : "");
    }
}
