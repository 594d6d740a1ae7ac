package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.SimpleMessageListenerContainer;

/** A template on a caching factory feeds a polling container, which forwards in a local transaction to an asynchronous one. */
@JMSDestinationDefinition(
        name = "java:/queue/results",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Results")
@WebServlet(urlPatterns = "/job", loadOnStartup = 1)
public class SpringServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    private final CachingConnectionFactory caching = new CachingConnectionFactory();
    private final DefaultMessageListenerContainer workers = new DefaultMessageListenerContainer();
    private final SimpleMessageListenerContainer collector = new SimpleMessageListenerContainer();

    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/jms/queue/jobs")
    private Queue jobs;

    @Resource(lookup = "java:/queue/results")
    private Queue results;

    @Override
    public void init() {
        caching.setTargetConnectionFactory(factory);
        workers.setSessionTransacted(true);
        start(
                workers,
                jobs,
                (message, session) -> new JmsTemplate(caching).convertAndSend(results, message.getText() + " done"));
        start(collector, results, (message, session) -> Received.add(message.getText()));
    }

    private void start(
            AbstractMessageListenerContainer container,
            Queue queue,
            SessionAwareMessageListener<TextMessage> listener) {
        container.setConnectionFactory(caching);
        container.setDestination(queue);
        container.setConcurrency("2-2");
        container.setMessageListener(listener);
        container.afterPropertiesSet();
        container.start();
    }

    @Override
    protected void run(String text, PrintWriter out) {
        JmsTemplate template = new JmsTemplate(caching);
        template.convertAndSend(jobs, text + " by object");
        template.convertAndSend("jobs", text + " by name");
    }

    @Override
    public void destroy() {
        workers.shutdown();
        collector.shutdown();
        caching.destroy();
    }
}
