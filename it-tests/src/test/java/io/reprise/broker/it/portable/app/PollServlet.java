package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Sends ten non-persistent messages, and polls until there is none. Prints how many it got, for each of 24 rounds. */
@JMSDestinationDefinition(name = "java:/queue/polled", interfaceName = "jakarta.jms.Queue", destinationName = "Polled")
@WebServlet("/poll")
public class PollServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/queue/polled")
    private Queue polled;

    @Override
    protected void run(String text, PrintWriter out) {
        for (int round = 0; round < 24; round++) {
            try (JMSContext context = factory.createContext()) {
                JMSProducer producer = context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
                for (int i = 0; i < 10; i++) {
                    producer.send(polled, "message " + i);
                }
                out.println(poll(context.createConsumer(polled)));
            }
        }
    }

    private static int poll(JMSConsumer consumer) {
        int received = 0;
        while (consumer.receiveNoWait() != null) {
            received++;
        }
        return received;
    }
}
