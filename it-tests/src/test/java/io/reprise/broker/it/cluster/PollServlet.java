package io.reprise.broker.it.cluster;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * For each parameter {@code count}, sends that many non-persistent messages to two queues, and polls each until it is empty. Each queue has its
 * own context, and all is done on one thread. Answers with a line for each count, which has the numbers of messages that arrived in order.
 */
@WebServlet("/poll")
public class PollServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient @Nullable ConnectionFactory factory;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try (JMSContext one = Objects.requireNonNull(factory).createContext();
                JMSContext other = factory.createContext()) {
            Polled first = Polled.in(one);
            Polled second = Polled.in(other);
            for (String count : request.getParameterValues("count")) {
                int sends = Integer.parseInt(count);
                response.getWriter().println(first.sendAndPoll(sends) + " " + second.sendAndPoll(sends));
            }
        }
    }

    private record Polled(Queue queue, JMSProducer producer, JMSConsumer consumer) {
        static Polled in(JMSContext context) {
            Queue queue = context.createTemporaryQueue();
            return new Polled(
                    queue,
                    context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT),
                    context.createConsumer(queue));
        }

        int sendAndPoll(int sends) {
            for (int i = 0; i < sends; i++) {
                producer.send(queue, Integer.toString(i));
            }
            int received = 0;
            while (Integer.toString(received).equals(consumer.receiveBodyNoWait(String.class))) {
                received++;
            }
            return received;
        }
    }
}
