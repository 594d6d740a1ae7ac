package io.reprise.broker.ra.inbound;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;

import io.reprise.broker.engine.fixture.BrokerThreads;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.DeliveryThreads;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.PooledAdapterExecutor;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.activation.Activation;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.inbound.destination.DestinationResolver;
import io.reprise.broker.ra.inbound.settlement.AutoSettlement;
import io.reprise.broker.ra.inbound.settlement.DupsOkSettlement;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.jms.RepriseQueue;
import jakarta.jms.Message;
import jakarta.jms.XAJMSContext;
import jakarta.resource.ResourceException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** An adapter with the server's delivery threads and the real transaction manager, between a broker and test beans. */
public final class ThreadedAdapter implements AutoCloseable {
    /** A thread that is parked below one of these waits for the broker's commit. */
    private static final Set<String> COMMITTERS = Set.of(
            "io.reprise.broker.ra.xa.BranchCompleter",
            AutoSettlement.class.getName(),
            DupsOkSettlement.class.getName(),
            "io.reprise.broker.ra.inbound.ahead.UnconfirmedCommit");

    private final Set<Thread> deliveryThreads = ConcurrentHashMap.newKeySet();
    private final BrokerThreads threads = new BrokerThreads("test-delivery");
    private final ExecutorService pool = Executors.newCachedThreadPool(task -> {
        Thread thread = threads.newThread(task);
        deliveryThreads.add(thread);
        return thread;
    });
    private final PooledAdapterExecutor server = new PooledAdapterExecutor(threads.newPool(2));
    private final RepriseConnectionFactory factory;
    private final InboundDelivery inbound;

    public interface Listener {
        void onMessage(Message message) throws Exception;
    }

    public ThreadedAdapter(BrokerSpi broker, int maxThreads, InstantSource clock) {
        this(broker, maxThreads, clock, RepriseQueue::new);
    }

    public ThreadedAdapter(BrokerSpi broker, int maxThreads, InstantSource clock, DestinationResolver.Naming naming) {
        EngineAccess engine = new EngineAccess(server, () -> () -> broker);
        inbound = new InboundDelivery(
                new AdapterEnvironment(
                        engine,
                        server,
                        new DeliveryThreads(maxThreads, pool, server, alarm -> {}),
                        TestTransactions.server(),
                        clock),
                naming);
        factory = new RepriseConnectionFactory(() -> broker, Broker.DEFAULT_VPN, ConnectionSettings.DEFAULTS, pool);
        engine.open();
    }

    /** Returns when the bean is bound. */
    public EndpointActivation deploy(boolean transacted, Map<String, String> properties, Listener listener)
            throws ResourceException {
        TestContainer container = new TestContainer(TestTransactions.manager(), message -> {
            try {
                listener.onMessage(message);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setSetupInterval("10");
        properties.forEach(spec::putProperty);
        inbound.activate(transacted ? container : container.withoutTransaction(), spec);
        List<Activation> all = inbound.activations();
        EndpointActivation bean = (EndpointActivation) all.get(all.size() - 1);
        soon().until(() -> bean.view("").state() != ActivationState.WAITING);
        return bean;
    }

    /** Sends in the calling bean's transaction. */
    public void send(String queue, String text) throws Exception {
        XAJMSContext context = factory.createXAContext();
        Transaction transaction = TestTransactions.manager().getTransaction();
        afterTransaction(context::close);
        transaction.enlistResource(context.getXAResource());
        context.createProducer().send(context.createQueue(queue), text);
    }

    /** Runs the action when JTA reports the end of the calling bean's transaction. */
    public static void afterTransaction(Runnable action) throws Exception {
        TestTransactions.manager().getTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                action.run();
            }
        });
    }

    /** Counts the delivery threads that wait for an outcome from the broker. */
    public long threadsInCommit() {
        return deliveryThreads.stream().filter(ThreadedAdapter::isInCommit).count();
    }

    /** Counts the delivery threads that work for a session. */
    public long threadsInSessions() {
        return deliveryThreads.stream()
                .filter(thread -> Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().endsWith(".session.SessionDelivery")))
                .count();
    }

    private static boolean isInCommit(Thread thread) {
        List<StackTraceElement> stack = Arrays.asList(thread.getStackTrace());
        return stack.stream().anyMatch(frame -> frame.getClassName().equals(LockSupport.class.getName()))
                && stack.stream().anyMatch(frame -> frame.getMethodName().equals("await"))
                && stack.stream().anyMatch(frame -> COMMITTERS.contains(frame.getClassName()));
    }

    public void undeployAll() {
        inbound.stopAll();
    }

    @Override
    public void close() {
        threads.brokerStopping();
        undeployAll();
        server.pool().shutdownNow();
        pool.shutdown();
    }
}
