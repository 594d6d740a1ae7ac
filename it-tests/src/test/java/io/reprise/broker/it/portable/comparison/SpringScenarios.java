package io.reprise.broker.it.portable.comparison;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsMessagingTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's templates and listener containers, with and without JTA. */
final class SpringScenarios extends Scenarios {
    private final JtaTransactionManager jta =
            new JtaTransactionManager(lookUp("java:jboss/UserTransaction"), lookUp("java:/TransactionManager"));

    @Override
    void run() {
        for (Object body : List.of("text", new byte[] {1}, Map.of("a", 1), new BodyScenarios.Order(7))) {
            observe("Spring converts " + outcome(() -> body), () -> {
                template(pooled).convertAndSend("comparison.work", body);
                return template(pooled).receiveAndConvert(work);
            });
        }
        observe("Spring forwards headers", this::headers);
        observe("Spring request", () -> request(template(factory), "m").getBody(String.class));
        observe("Spring pooled request", () -> request(template(pooled), "m").getBody(String.class));
        observe("Spring request that times out", this::timedOutRequest);
        observe("Spring template, local transaction", () -> sendTwice(factory, new JmsTransactionManager(factory)));
        observe("Spring template, JTA", () -> sendTwice(pooled, jta));
        observe("Spring listener, local transaction", () -> listen(new DefaultMessageListenerContainer(), factory));
        observe("Spring asynchronous listener", () -> listen(new SimpleMessageListenerContainer(), factory));
        observe("Spring listener, caching factory", () -> {
            CachingConnectionFactory caching = new CachingConnectionFactory(factory);
            try {
                return listen(new DefaultMessageListenerContainer(), caching);
            } finally {
                caching.destroy();
            }
        });
        observe("Spring listener, JTA", () -> {
            DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
            container.setTransactionManager(jta);
            return listen(container, pooled);
        });
    }

    private static JmsTemplate template(ConnectionFactory source) {
        JmsTemplate template = new JmsTemplate(source);
        template.setReceiveTimeout(WAIT_MILLIS);
        return template;
    }

    private Object headers() {
        JmsMessagingTemplate template = new JmsMessagingTemplate(template(factory));
        template.convertAndSend(work, "m", Map.of("tenant", 7, "trace-id", "t", "jms_type", "order"));
        template.send(work, template.receive(work));
        return Stream.of("tenant", "trace-id", "jms_type")
                .map(template.receive(work).getHeaders()::get)
                .toList();
    }

    private Message request(JmsTemplate template, String text) {
        return template.sendAndReceive(requests, session -> session.createTextMessage(text));
    }

    private Object timedOutRequest() {
        JmsTemplate impatient = template(factory);
        impatient.setReceiveTimeout(1);
        request(impatient, "slow");
        ResponderBean.GO.release();
        return template(factory).receiveAndConvert(work);
    }

    private Object sendTwice(ConnectionFactory source, PlatformTransactionManager manager) {
        TransactionTemplate transactions = new TransactionTemplate(manager);
        transactions.executeWithoutResult(status -> {
            template(source).convertAndSend(work, "rolled back");
            status.setRollbackOnly();
        });
        transactions.executeWithoutResult(status -> template(source).convertAndSend(work, "committed"));
        return drain(work);
    }

    /** The listener replies on each delivery, and fails the first. */
    private Object listen(AbstractMessageListenerContainer container, ConnectionFactory source) {
        container.setConnectionFactory(source);
        container.setDestination(work);
        container.setSessionTransacted(source != pooled);
        container.setErrorHandler(expected -> {});
        container.setMessageListener((SessionAwareMessageListener<Message>) (message, session) -> {
            session.createProducer(replies)
                    .send(session.createTextMessage("delivery " + message.getIntProperty("JMSXDeliveryCount")));
            if (!message.getJMSRedelivered()) {
                throw new IllegalStateException("The first delivery fails");
            }
        });
        container.afterPropertiesSet();
        container.start();
        try {
            context.createProducer().send(work, "m");
            return template(factory).receiveAndConvert(replies);
        } finally {
            container.shutdown();
        }
    }
}
