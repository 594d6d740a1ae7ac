package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;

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
            vpn.queue("orders").afterPresent(consumer::close);

            assertThat(consumer.receiveNoWait()).isNull();
        }

        assertThat(waiting()).isEqualTo("a:0");
        assertThat(vpn.queue("orders").openSessions()).isZero();
    }
}
