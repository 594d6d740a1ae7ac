package io.reprise.broker.it.bench;

import jakarta.annotation.Resource;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;

/**
 * {@code POST /replay?topic=…&count=n} publishes n messages to a topic, with {@code &singly} in a commit each. {@code DELETE /replay}
 * resets the beans' counter. {@code GET /replay?count=n} waits until they have received n messages, and returns the rate from the first to the last.
 */
@WebServlet("/replay")
public class ReplayServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final int BODY_BYTES = 1024;
    private static final int PER_TRANSACTION = 100;

    @Resource(name = "jms/factory")
    private transient ConnectionFactory factory;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            publish(
                    request.getParameter("topic"),
                    count(request),
                    request.getParameter("singly") == null ? PER_TRANSACTION : 1);
        } catch (JMSException failure) {
            throw new ServletException(failure);
        }
    }

    @Override
    protected void doDelete(HttpServletRequest request, HttpServletResponse response) {
        ReceiveCounter.INSTANCE.begin(Window.after(Duration.ZERO, Duration.ZERO), Integer.MAX_VALUE);
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ReceiveCounter received = ReceiveCounter.INSTANCE;
        long count = count(request);
        received.awaitExactly(count);
        double seconds = (System.nanoTime() - received.firstNanos()) / 1e9;
        response.setContentType("text/plain");
        response.getWriter().write(new LoadResult(count / seconds, 0, 0).line());
    }

    private void publish(String topic, int count, int perTransaction) throws JMSException {
        try (Connection connection = factory.createConnection();
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(session.createTopic(topic));
            byte[] body = new byte[BODY_BYTES];
            for (int number = 1; number <= count; number++) {
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(body);
                producer.send(message);
                if (number % perTransaction == 0 || number == count) {
                    session.commit();
                }
            }
        }
    }

    private static int count(HttpServletRequest request) {
        return Integer.parseInt(request.getParameter("count"));
    }
}
