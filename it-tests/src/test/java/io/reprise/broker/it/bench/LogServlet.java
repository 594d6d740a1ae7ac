package io.reprise.broker.it.bench;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;

/** The server-side part of {@link BenchLog}. */
@WebServlet("/log")
public class LogServlet extends HttpServlet {
    static final String RARE_TOPIC = "bench/log/rare";
    static final String COMMON_TOPIC = "bench/log/common";

    /** The last of every so many messages has the rare topic. */
    static final int RARE_EVERY = 1_000;

    private static final long serialVersionUID = 1L;
    private static final int BULK_BODY_BYTES = 100;

    @Resource(name = "jms/factory")
    private transient ConnectionFactory factory;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        String action = request.getParameter("action");
        int count = Integer.parseInt(request.getParameter("count"));
        try {
            switch (action) {
                case "singly" -> publish(count, 1, Sender.BODY_BYTES);
                case "bulk" -> publish(count, RARE_EVERY - 1, BULK_BODY_BYTES);
                case "consume" -> consumeInTurn(count, request.getParameterValues("queue"));
                case "await" -> ReceiveCounter.INSTANCE.awaitAtLeast(count);
                default -> throw new IllegalArgumentException("Unknown action " + action);
            }
        } catch (JMSException failure) {
            throw new ServletException(failure);
        }
    }

    private void publish(int count, int perCommit, int bodyBytes) throws JMSException {
        try (Sender common = new Sender(factory, COMMON_TOPIC, perCommit, bodyBytes);
                Sender rare = new Sender(factory, RARE_TOPIC, 1, bodyBytes)) {
            int sent = 0;
            while (sent < count) {
                sent += (sent + 1) % RARE_EVERY == 0 ? rare.run() : common.run();
            }
        }
    }

    /** Sends each message only when a bean has the one before, so that the beans' commits alternate too. */
    private void consumeInTurn(int count, String[] queues) throws JMSException {
        ReceiveCounter.INSTANCE.begin(Window.after(Duration.ZERO, Duration.ZERO), Integer.MAX_VALUE);
        for (int number = 1; number <= count; number++) {
            try (Sender sender = new Sender(factory, queues[number % queues.length], 1, Sender.BODY_BYTES)) {
                sender.run();
            }
            ReceiveCounter.INSTANCE.awaitAtLeast(number);
        }
    }
}
