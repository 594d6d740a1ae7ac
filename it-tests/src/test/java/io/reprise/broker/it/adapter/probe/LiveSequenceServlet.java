package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * {@code GET /seam} returns the report of {@link LiveSequenceChecker}. {@code POST /seam?after=m&count=n} publishes n
 * messages each on a guaranteed and a direct subject, numbered from m + 1.
 */
@WebServlet("/seam")
public class LiveSequenceServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient ConnectionFactory factory;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain; charset=utf-8");
        response.getWriter().print(LiveSequenceChecker.report());
    }

    /** Publishes the messages sequentially, without pauses. */
    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        int after = Integer.parseInt(request.getParameter("after"));
        int count = Integer.parseInt(request.getParameter("count"));
        try (JMSContext context = factory.createContext()) {
            JMSProducer producer = context.createProducer();
            Topic guaranteed = context.createTopic("it/continuity/guaranteed");
            Topic direct = context.createTopic("it/continuity/direct");
            for (int i = after + 1; i <= after + count; i++) {
                producer.send(guaranteed, message(context, i, false));
                producer.send(direct, message(context, i, true));
            }
            response.getWriter().print("sent");
        } catch (JMSException e) {
            throw new IOException(e);
        }
    }

    private static TextMessage message(JMSContext context, int number, boolean direct) throws JMSException {
        TextMessage message = context.createTextMessage("" + number);
        message.setBooleanProperty("JMS_Reprise_Retained", true);
        if (direct) {
            message.setStringProperty("JMS_Reprise_DeliveryMode", "DIRECT");
        }
        return message;
    }
}
