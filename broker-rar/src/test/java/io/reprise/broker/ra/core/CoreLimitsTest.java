package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSContext;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.junit.jupiter.api.Test;

/** Tests what applications do on Artemis without meeting a limit. */
final class CoreLimitsTest extends CoreFixture {

    @Test
    void textIsLimitedByItsCharacters() {
        JMSContext context = context();

        context.createProducer().send(orders, "x".repeat(6_000_000));

        assertThat(text(context.createConsumer(orders)).length()).isEqualTo(6_000_000);
    }

    @Test
    void aPublishToAQueuesAddressIsRefused() {
        assertThatThrownBy(() -> context().createProducer().send(new ActiveMQTopic("jms.queue.orders"), "a"))
                .isInstanceOf(InvalidDestinationRuntimeException.class)
                .hasMessageContaining("is a queue");
    }
}
