package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.testing.Waits.SOON;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.io.IOException;

/** A broker in a separate process, which a test kills while it moves a message to the dead message queue. */
final class DeadLetteringProcess implements AutoCloseable {
    private static final String PRESENTED = "presented";

    private final InteractiveProcess process;

    private DeadLetteringProcess(InteractiveProcess process) {
        this.process = process;
    }

    /** Starts the process, and returns when its consumer has received the queue's first message. */
    static DeadLetteringProcess start(String url, String user, String password, String queue) throws IOException {
        InteractiveProcess process = ChildJvm.start(DeadLetteringProcess.class, url, user, password, queue);
        String line = process.nextLine();
        if (!PRESENTED.equals(line)) {
            process.close();
            throw new IOException("The process said " + line);
        }
        return new DeadLetteringProcess(process);
    }

    /**
     * Makes the consumer fail its delivery. If that was the last attempt, the move to the dead message queue starts.
     */
    void fail() throws IOException {
        process.writeLine("");
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.close();
    }

    /** The arguments are the database's URL, user and password, and the queue name. */
    public static void main(String[] args) throws IOException {
        TestBroker broker = TestBroker.onDatabase(args[0], args[1], args[2]);
        ConsumerSession session = broker.consume(args[3]);
        Delivery delivery = receive(session, SOON);
        if (delivery == null) {
            throw new IllegalStateException("Nothing came from " + args[3]);
        }
        System.out.println(PRESENTED);
        System.out.flush();
        while (System.in.read() >= 0) {
            session.apply(delivery, DeliveryAction.FAIL);
        }
    }
}
