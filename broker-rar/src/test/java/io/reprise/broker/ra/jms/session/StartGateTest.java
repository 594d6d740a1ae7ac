package io.reprise.broker.ra.jms.session;

import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a receive while its connection is stopped and started. A script replaces the Qpid JMS consumer. */
@Timeout(60)
final class StartGateTest {
    private final StartGate gate = new StartGate();
    private final StartGate.Receiver receiver = gate.receiver(() -> {}, () -> false);
    private final Deque<Runnable> actionsDuringReceive = new ArrayDeque<>();

    @BeforeEach
    void open() {
        gate.setOpen(true);
    }

    private String receive(long timeoutMillis) throws JMSException {
        String received = receiver.receive(timeoutMillis, leftMillis -> {
            if (actionsDuringReceive.isEmpty()) {
                return "a";
            }
            actionsDuringReceive.remove().run();
            return null;
        });
        return String.valueOf(received);
    }

    /**
     * Qpid JMS returns null while the connection is stopped, even if it has a message. The receive must retry although
     * the connection has been started again by the time it checks.
     */
    @Test
    void receiveRetriesIfTheConnectionWasStoppedAndRestarted() throws JMSException {
        actionsDuringReceive.addAll(List.of(
                () -> {
                    gate.setOpen(false);
                    gate.setOpen(true);
                },
                () -> {
                    gate.setOpen(false);
                    gate.setOpen(true);
                }));

        assertThat(receive(0)).isEqualTo("a");
    }

    @Test
    void receiveReturnsNullIfNoMessageArrivesWithoutAStop() throws JMSException {
        actionsDuringReceive.add(() -> gate.setOpen(true));

        assertThat(receive(SOON_MILLIS)).isEqualTo("null");
    }

    @Test
    void receiveReturnsNullIfAStopOutlastsTheTimeout() throws JMSException {
        actionsDuringReceive.add(() -> gate.setOpen(false));

        assertThat(receive(20)).isEqualTo("null");
    }
}
