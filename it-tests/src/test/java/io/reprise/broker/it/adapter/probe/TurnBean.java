package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts how many deliveries are unfinished at once. The text {@code fill <work>} makes a backlog of messages that name their work. The last one
 * to finish records the highest count.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = TurnBean.QUEUE),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "" + TurnBean.MAX_SESSION)
        })
public class TurnBean implements MessageListener {
    public static final String QUEUE = "turns";
    public static final String COPIES = "turns-copies";
    public static final int MAX_SESSION = 4;
    public static final int BACKLOG = 200;

    private static final AtomicInteger BEGUN = new AtomicInteger();
    private static final AtomicInteger FINISHED = new AtomicInteger();
    private static final AtomicInteger MOST = new AtomicInteger();
    private static final List<Transaction> UNCOMMITTED = new ArrayList<>();
    private static final Semaphore PERMIT = new Semaphore(1);

    @Inject
    @JMSConnectionFactory("java:/jms/RepriseJmsXA")
    private JMSContext context;

    @Inject
    private Event<Order> orders;

    @Inject
    private Basket basket;

    @Resource
    private TransactionSynchronizationRegistry registry;

    @Resource(lookup = "java:/TransactionManager")
    private TransactionManager manager;

    public record Order() {}

    @ApplicationScoped
    public static class Confirmations {
        @Inject
        private TurnMailer mailer;

        void confirm(@Observes(during = TransactionPhase.AFTER_SUCCESS) Order order) {
            mailer.send();
        }
    }

    @TransactionScoped
    public static class Basket implements Serializable {
        private static final long serialVersionUID = 1L;

        public void use() {}

        @PreDestroy
        void destroy() {
            finish();
        }
    }

    private record AfterCompletion(Runnable action) implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            action.run();
        }
    }

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            if (text.startsWith("fill ")) {
                List.of(BEGUN, FINISHED, MOST).forEach(count -> count.set(0));
                for (int i = 0; i < BACKLOG; i++) {
                    send(QUEUE, text.substring("fill ".length()));
                }
            } else {
                work(text);
            }
        } catch (JMSException | SystemException | RollbackException e) {
            throw new EJBException(e);
        }
    }

    private void work(String text) throws SystemException, RollbackException {
        if (text.endsWith("forwarding")) {
            send(COPIES, text);
        }
        switch (text.split(" ", -1)[0]) {
            case "observer" -> orders.fire(new Order());
            case "scoped" -> basket.use();
            case "interposed" -> registry.registerInterposedSynchronization(new AfterCompletion(TurnBean::finish));
            case "synchronization" ->
                manager.getTransaction().registerSynchronization(new AfterCompletion(TurnBean::finish));
            case "permit" -> holdPermitUntilCompletion();
            default -> {
                countUncommitted(manager.getTransaction());
                finish();
                return;
            }
        }
        MOST.accumulateAndGet(BEGUN.incrementAndGet() - FINISHED.get(), Math::max);
    }

    private void holdPermitUntilCompletion() {
        PERMIT.acquireUninterruptibly();
        registry.registerInterposedSynchronization(new AfterCompletion(() -> {
            finish();
            PERMIT.release();
        }));
    }

    /** Asks each transaction for its status, because a synchronization would change what is measured. */
    private static synchronized void countUncommitted(Transaction own) throws SystemException {
        UNCOMMITTED.add(own);
        for (Transaction transaction : List.copyOf(UNCOMMITTED)) {
            if (transaction.getStatus() == Status.STATUS_COMMITTED
                    || transaction.getStatus() == Status.STATUS_NO_TRANSACTION) {
                UNCOMMITTED.remove(transaction);
            }
        }
        MOST.accumulateAndGet(UNCOMMITTED.size(), Math::max);
    }

    static void finish() {
        if (FINISHED.incrementAndGet() == BACKLOG) {
            ProbeLog.add("most " + MOST.get());
        }
    }

    private void send(String queue, String text) {
        context.createProducer().send(context.createQueue(queue), text);
    }
}
