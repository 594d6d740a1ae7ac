package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.SharedDataSource;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.it.junit.TestDatabase;
import io.reprise.broker.model.delivery.DeathReason;
import java.io.File;
import java.time.Instant;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Tests the application on the kit's server, with the queues and tables that it has in production. */
@RepriseArquillianTest(definitions = "src/main/server/content/standalone/configuration/shop.json")
@SharedDataSource(name = "java:jboss/datasources/Shop", sql = "src/main/database/tables.sql")
@RunAsClient
class OrderListenerIT {

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.createFromZipFile(WebArchive.class, new File("target/shop.war"));
    }

    @Test
    void recordsAndAnnouncesASale(TestBroker broker, TestDatabase database) {
        broker.publish("orders/web", "tea");

        broker.assertThatMessage().withBody("sold tea").wasPublishedTo("sales");
        assertEquals(List.of("tea"), database.column("SELECT item FROM sale"));
    }

    @Test
    void deadLettersAnOrderThatTheDatabaseRefuses(TestBroker broker, TestDatabase database) {
        broker.publish("orders/web", "too long ".repeat(20));

        broker.assertThatMessage().wasDeadLettered(DeathReason.REDELIVERY);
        assertEquals(0, database.count("sale"));
    }

    @Test
    void replayRestoresLostSales(TestBroker broker, TestDatabase database) {
        Instant start = broker.now();
        broker.publish("orders/web", "tea");
        broker.assertNothingLeft();
        database.execute("DELETE FROM sale");

        broker.startReplay("orders", start);

        broker.assertNothingLeft();
        assertEquals(List.of("tea"), database.column("SELECT item FROM sale"));
    }
}
