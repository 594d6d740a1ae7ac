package io.reprise.broker.it.junit;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** Declares queues without any retry settings, and runs a {@link Mailer} as a Spring listener. */
@WebListener
@JMSDestinationDefinition(name = "java:/queue/bean", interfaceName = "jakarta.jms.Queue", destinationName = "bean")
@JMSDestinationDefinition(name = "java:/queue/spring", interfaceName = "jakarta.jms.Queue", destinationName = "spring")
@JMSDestinationDefinition(name = "java:/queue/core", interfaceName = "jakarta.jms.Queue", destinationName = "core")
@SuppressWarnings("NullAway.Init") // injected
public class MailConsumers implements ServletContextListener {

    private final DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();

    @Resource(lookup = "java:/ConnectionFactory")
    private ConnectionFactory factory;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        container.setConnectionFactory(factory);
        container.setDestinationName("spring");
        container.setSessionTransacted(true);
        container.setMessageListener(new Mailer());
        container.setErrorHandler(expected -> {});
        container.afterPropertiesSet();
        container.start();
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        container.shutdown();
    }
}
