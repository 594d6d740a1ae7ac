package io.reprise.broker.it.memory;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.time.Duration;

/** Sends and receives numbered, grouped messages of 100 bytes. A request handles those from {@code first} on, in one transaction. */
@WebServlet({"/send", "/receive"})
public class BacklogServlet extends HttpServlet {
    static final String QUEUE = "parcels";
    static final int BATCH = 1_000;
    static final String DONE = "done";

    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient ConnectionFactory connections;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        long first = Long.parseLong(request.getParameter("first"));
        try {
            transaction.begin();
            try (JMSContext context = connections.createContext()) {
                if (request.getServletPath().equals("/send")) {
                    send(context, first);
                } else {
                    receive(context, first);
                }
            }
            transaction.commit();
            response.getWriter().print(DONE);
        } catch (Exception failure) {
            failure.printStackTrace(response.getWriter());
        }
    }

    private static void send(JMSContext context, long first) {
        Queue queue = context.createQueue(QUEUE);
        for (long number = first; number < first + BATCH; number++) {
            context.createProducer()
                    .setTimeToLive(Duration.ofDays(3).toMillis())
                    .setProperty("JMSXGroupID", "customer " + number % 50_021)
                    .send(queue, body(number));
        }
    }

    private static void receive(JMSContext context, long first) {
        JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));
        for (long number = first; number < first + BATCH; number++) {
            String body = consumer.receiveBody(String.class, 60_000);
            if (!body(number).equals(body)) {
                throw new IllegalStateException("Received " + body + " instead of " + number);
            }
        }
    }

    private static String body(long number) {
        return (number + " ".repeat(100)).substring(0, 100);
    }
}
