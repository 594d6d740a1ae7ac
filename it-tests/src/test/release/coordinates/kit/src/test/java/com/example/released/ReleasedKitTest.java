package com.example.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import org.junit.jupiter.api.Test;

class ReleasedKitTest {
    @Test
    void containsTheEarAndTheServerScripts() {
        assertThat(BrokerEar.file()).isNotEmptyFile();
        assertThat(WildFlyServer.class.getResource("reprise-setup.cli")).isNotNull();
    }

    @Test
    void includesTheEmbeddedBrokerAndADatabase() {
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                EmbeddedBroker broker = EmbeddedBroker.start(database.jdbcUrl(), database.user(), database.password());
                JMSContext context = broker.connectionFactory().createContext()) {
            Queue orders = broker.createQueue("orders");

            context.createProducer().send(orders, "7");

            assertThat(context.createConsumer(orders).receiveBody(String.class, 30_000))
                    .isEqualTo("7");
        }
    }
}
