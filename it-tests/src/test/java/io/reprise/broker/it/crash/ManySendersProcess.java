package io.reprise.broker.it.crash;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a broker in a separate JVM. Many threads fill a queue with messages of 1 MB, and then a consumer drains it. */
final class ManySendersProcess {
    static final int BUDGET_MIB = 32;
    static final int SENDERS = 32;
    static final String HEAP_GROWTH_BYTES = "heap-growth-bytes ";
    static final String INTACT = "intact ";

    private static final String BODY = "0123456789".repeat(100_000);

    private final EmbeddedBroker broker;
    private final Queue queue;

    private ManySendersProcess(EmbeddedBroker broker) {
        this.broker = broker;
        this.queue = broker.createQueue("documents");
    }

    public static void main(String[] args) throws Exception {
        System.setProperty(MemoryBudget.SETTING, Integer.toString(BUDGET_MIB));
        int messagesPerSender = Integer.parseInt(args[4]);
        try (EmbeddedBroker broker = EmbeddedBroker.start(args[1], args[2], args[3])) {
            ManySendersProcess process = new ManySendersProcess(broker);
            // What the first message loads is no buffer, and must not count as growth.
            process.send(1);
            process.receive(1);
            long idleBytes = liveHeapBytes();
            process.sendFromAllThreads(messagesPerSender);
            System.out.println(HEAP_GROWTH_BYTES + (liveHeapBytes() - idleBytes));
            System.out.println(INTACT + process.receive(SENDERS * messagesPerSender));
        }
    }

    private void sendFromAllThreads(int messagesPerSender) throws Exception {
        Callable<Object> sender = Executors.callable(() -> send(messagesPerSender));
        ExecutorService threads = Executors.newFixedThreadPool(SENDERS);
        try {
            for (Future<Object> sent : threads.invokeAll(Collections.nCopies(SENDERS, sender))) {
                sent.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void send(int count) {
        try (JMSContext context = broker.connectionFactory().createContext()) {
            for (int i = 0; i < count; i++) {
                context.createProducer().send(queue, BODY);
            }
        }
    }

    /** Returns how many of the messages have the body that was sent. */
    private int receive(int count) {
        try (JMSContext context = broker.connectionFactory().createContext();
                JMSConsumer consumer = context.createConsumer(queue)) {
            int intact = 0;
            for (int i = 0; i < count; i++) {
                if (BODY.equals(consumer.receiveBody(String.class))) {
                    intact++;
                }
            }
            return intact;
        }
    }

    private static long liveHeapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
