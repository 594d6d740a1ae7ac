package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/** Sends one message in a transaction with the given timeout in seconds, and responds with the outcome. */
@WebServlet("/commit")
public class CommitServlet extends HttpServlet {
    static final String QUEUE = "sent";
    static final String FACTORY = "java:/jms/RepriseConnectionFactory";
    private static final long serialVersionUID = 1L;

    @Resource(lookup = FACTORY)
    private transient ConnectionFactory connections;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            transaction.setTransactionTimeout(Integer.parseInt(request.getParameter("timeout")));
            transaction.begin();
            send(connections, QUEUE);
            transaction.commit();
            response.getWriter().print("committed");
        } catch (Exception failure) {
            response.getWriter().print(failure.getClass().getSimpleName());
        }
    }

    static void send(ConnectionFactory connections, String queue) {
        try (JMSContext context = connections.createContext()) {
            context.createProducer().send(context.createQueue(queue), "x");
        }
    }
}
