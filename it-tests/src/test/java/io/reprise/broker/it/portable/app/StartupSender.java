package io.reprise.broker.it.portable.app;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Sends while the application starts. Its archive has no message-driven bean that would make it wait for the adapter. */
@JMSDestinationDefinition(name = "java:/queue/starts", interfaceName = "jakarta.jms.Queue", destinationName = "Starts")
@Singleton
@Startup
public class StartupSender {
    private final String id = UUID.randomUUID().toString();

    @Inject
    private JMSContext context;

    @Resource(lookup = "java:/queue/starts")
    private Queue starts;

    @PostConstruct
    void announce() {
        context.createProducer().setJMSCorrelationID(id).send(starts, "started");
    }

    /** Browses the messages that this instance sent. */
    public List<String> announcements() throws JMSException {
        List<String> texts = new ArrayList<>();
        try (var browser = context.createBrowser(starts, "JMSCorrelationID = '" + id + "'")) {
            for (var messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
                texts.add(((Message) messages.nextElement()).getBody(String.class));
            }
        }
        return texts;
    }
}
