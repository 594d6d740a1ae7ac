package io.reprise.broker.ra.jms.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.jms.ClientFixture;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import org.junit.jupiter.api.Test;

class CloseDuringReceiveTest extends ClientFixture {
    @Test
    void doesNotCountAMessageThatLeftTheEngineJustBeforeTheConsumerClosed() throws JMSException {
        put("a");
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(orders);
            requireNonNull(vpn.queue("orders")).afterPresent(consumer::close);

            assertThat(consumer.receiveNoWait()).isNull();
        }

        assertThat(queuedMessages()).isEqualTo("a:0");
        assertThat(requireNonNull(vpn.queue("orders")).openSessions()).isZero();
    }
}
