package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Sends to each destination of {@link DirectoryBean}. Given the name of a class instead, it says whose that class is. */
@WebServlet("/directory")
public class DirectoryServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @EJB
    private DirectoryBean.View directory;

    @Resource(lookup = "java:/JmsXA")
    private ConnectionFactory factory;

    @Override
    protected void run(String className, PrintWriter out) {
        if (!className.isEmpty()) {
            out.println(origin(className));
            return;
        }
        for (Destination destination : directory.destinations()) {
            try (JMSContext context = factory.createContext();
                    JMSConsumer consumer = context.createConsumer(destination)) {
                context.createProducer().send(destination, "arrived");
                out.println(consumer.receiveBody(String.class, RECEIVE_TIMEOUT_MILLIS));
            }
        }
    }

    private String origin(String className) {
        ClassLoader own = getClass().getClassLoader();
        try {
            return Class.forName(className, false, own).getClassLoader() == own ? "own" : "foreign";
        } catch (ClassNotFoundException e) {
            return "absent";
        }
    }
}
