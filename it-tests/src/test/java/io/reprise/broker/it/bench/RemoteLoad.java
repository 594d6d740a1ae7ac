package io.reprise.broker.it.bench;

import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.model.spi.wire.Protocol;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/**
 * Stock remote clients that send durable messages to one auto-acknowledging listener: Qpid JMS for AMQP, and Artemis's
 * own client for its core protocol.
 *
 * @param waits whether a sender waits for each send outside a transaction
 */
record RemoteLoad(Protocol protocol, int senders, int messagesPerCommit, boolean waits) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Returns the rate at which the listener receives, and leaves the queue empty. */
    Sample measure(BenchServer server, Peer peer, BenchOptions options) throws Exception {
        String address = server.listener(peer, protocol).getAuthority();
        String queue = (peer.isArtemis() ? "jms.queue." : "") + BenchRow.UNPAGED_QUEUE;
        ApplicationUser user = BenchServer.USER;
        if (protocol == Protocol.AMQP) {
            String uri = "amqp://" + address + "?jms.forceAsyncSend=" + !waits;
            return measure(new JmsConnectionFactory(user.name(), user.password(), uri), queue, options);
        }
        String uri = "tcp://" + address + "?useEpoll=false&blockOnDurableSend=" + waits;
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(uri, user.name(), user.password())) {
            return measure(factory, queue, options);
        }
    }

    private Sample measure(ConnectionFactory factory, String queue, BenchOptions options) throws Exception {
        Semaphore sendPermits = new Semaphore(options.ahead());
        LongAdder received = new LongAdder();
        List<Sender> connected = new ArrayList<>();
        try (JMSContext context = factory.createContext()) {
            while (connected.size() < senders) {
                connected.add(new Sender(factory, queue, messagesPerCommit, Sender.BODY_BYTES));
            }
            Window window = Window.after(options.warmUp(), options.window());
            CompletableFuture<CpuTime> cpu = CpuTime.during(window);
            context.createConsumer(context.createQueue(queue)).setMessageListener(message -> {
                if (window.contains(System.nanoTime())) {
                    received.increment();
                }
                sendPermits.release();
            });
            Queue<Sender> unused = new ConcurrentLinkedQueue<>(connected);
            LoadResult sent = new Load(senders, window).run(Thread::new, () -> {
                Sender sender = unused.remove();
                return () -> {
                    acquire(sendPermits, messagesPerCommit);
                    return sender.run();
                };
            });
            acquire(sendPermits, options.ahead());
            return new Sample(sent.withPerSecond(window.perSecond(received.sum())), cpu.get());
        } finally {
            for (Sender sender : connected) {
                sender.close();
            }
        }
    }

    private static void acquire(Semaphore sendPermits, int messages) throws InterruptedException {
        if (!sendPermits.tryAcquire(messages, LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("Sent messages did not reach the consumer");
        }
    }
}
