package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;

/** Sends one message each time its application starts. */
@Singleton
@Startup
public class StartupSender {
    @Resource(lookup = "java:/jms/RepriseJmsXA")
    private ConnectionFactory factory;

    @PostConstruct
    void start() {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("it.started"), "started");
        }
    }
}
