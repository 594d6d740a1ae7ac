package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;

/** Holds up the start of its application until a message arrives. */
@Singleton
@Startup
public class SlowStartup {
    @Resource(lookup = "java:/jms/RepriseJmsXA")
    private ConnectionFactory factory;

    @PostConstruct
    void start() {
        try (JMSContext context = factory.createContext()) {
            context.createConsumer(context.createQueue("it.forward.start")).receive(120_000);
        }
    }
}
