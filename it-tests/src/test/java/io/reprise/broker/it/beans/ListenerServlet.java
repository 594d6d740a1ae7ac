package io.reprise.broker.it.beans;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;

/** Consumes the queue {@code plain} with a message listener, and counts the threads that are in a given class. */
@WebServlet(urlPatterns = "/threads", loadOnStartup = 1)
@SuppressWarnings("NullAway.Init")
public class ListenerServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/jms/RepriseUnmanagedConnectionFactory")
    private transient ConnectionFactory factory;

    private transient JMSContext context;

    @Override
    public void init() {
        context = factory.createContext();
        context.createConsumer(context.createQueue("plain")).setMessageListener(message -> {});
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String type = request.getParameter("in");
        response.getWriter()
                .print(Thread.getAllStackTraces().values().stream()
                        .filter(stack -> Arrays.stream(stack)
                                .anyMatch(frame -> frame.getClassName().endsWith("." + type)))
                        .count());
    }

    @Override
    public void destroy() {
        context.close();
    }
}
