package io.reprise.broker.it.ahead;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.util.List;

/** Sends one message for each line of a POST, all in one transaction. A line is {@code <queue> <series> <number> <work in ms> <poison>}. */
@WebServlet("/series")
public class SeriesServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    private transient Sender sender;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        sender.send(request.getReader().lines().toList());
    }

    /** Provides the transaction. */
    @ApplicationScoped
    public static class Sender {

        @Resource(lookup = RecordingBean.FACTORY)
        private ConnectionFactory connections;

        @Transactional
        public void send(List<String> lines) {
            try (JMSContext context = connections.createContext()) {
                for (String line : lines) {
                    String[] words = line.split(" ", -1);
                    context.createProducer()
                            .setProperty(RecordingBean.SERIES, Integer.parseInt(words[1]))
                            .setProperty(RecordingBean.NUMBER, Integer.parseInt(words[2]))
                            .setProperty(RecordingBean.WORK_MILLIS, Integer.parseInt(words[3]))
                            .setProperty(RecordingBean.POISON, Boolean.parseBoolean(words[4]))
                            .send(context.createQueue(words[0]), "");
                }
            }
        }
    }
}
