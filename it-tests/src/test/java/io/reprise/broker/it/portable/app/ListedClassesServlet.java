package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.Serializable;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Reports which of a {@code BitSet} and a {@code Random} each kind of consumer deserializes, also while the application starts. */
@WebServlet(value = "/listed", loadOnStartup = 1)
@SuppressWarnings({"serial", "NullAway.Init"})
public class ListedClassesServlet extends HttpServlet {
    static final BlockingQueue<String> BEAN_RESULTS = new LinkedBlockingQueue<>();

    private static final List<Serializable> OBJECTS = List.of(new BitSet(), new Random(1));

    @Resource(lookup = "java:/JmsXA")
    private ConnectionFactory pooled;

    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory plain;

    @Resource(lookup = ListedClassesBean.QUEUE)
    private Queue beanQueue;

    private String atStart;

    @Override
    public void init() {
        atStart = receiveWithBoth();
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        StringBuilder bean = new StringBuilder("bean");
        try (JMSContext context = plain.createContext()) {
            for (Serializable object : OBJECTS) {
                context.createProducer().send(beanQueue, object);
                bean.append(' ').append(BEAN_RESULTS.take());
            }
        } catch (InterruptedException e) {
            throw new ServletException(e);
        }
        response.getWriter().print(String.join("\n", atStart, receiveWithBoth(), bean));
    }

    private String receiveWithBoth() {
        return "pooled" + receiveWith(pooled) + ", plain" + receiveWith(plain);
    }

    private static String receiveWith(ConnectionFactory factory) {
        StringBuilder results = new StringBuilder();
        try (JMSContext context = factory.createContext()) {
            Queue queue = context.createTemporaryQueue();
            OBJECTS.forEach(object -> context.createProducer().send(queue, object));
            JMSConsumer consumer = context.createConsumer(queue);
            OBJECTS.forEach(object -> results.append(' ').append(read(consumer.receive())));
        }
        return results.toString();
    }

    static String read(Message message) {
        try {
            return ((ObjectMessage) message).getObject().getClass().getSimpleName();
        } catch (MessageFormatException e) {
            return String.valueOf(e.getMessage()).contains("REJECTED") ? "refused" : e.toString();
        } catch (JMSException e) {
            return e.toString();
        }
    }
}
