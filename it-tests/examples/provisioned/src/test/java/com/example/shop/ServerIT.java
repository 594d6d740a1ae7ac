package com.example.shop;

import static com.example.shop.ShopServer.TIMEOUT;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Tests the provisioned server with the variables of compose.yaml. Its log is target/shop.log. */
@DisabledIfSystemProperty(named = "reprise.layer", matches = "reprise-cluster")
class ServerIT {

    @Test
    void startsOnAnEmptyDatabaseConsumesReplaysAndStops() throws Exception {
        try (ShopDatabase database = new ShopDatabase();
                ShopServer server = new ShopServer("shop", database)) {
            server.set("REPRISE_WIRE_AMQP_ENABLED", "true");
            server.set("REPRISE_WIRE_AMQP_PORT", "0");
            server.start();
            server.awaitReady();
            server.broker().awaitListener("amqp", TIMEOUT);
            assertTrue(server.health("ready").contains("reprise-ready"), "the probe covers the broker");

            String plan = server.installForProduction();
            assertFalse(plan.contains("Pending"), plan);
            String status = server.reprise("status");
            assertFalse(status.matches("(?s).*(no-outage|open-acl|default-node|datasource-|unknown-).*"), status);

            server.broker().publish("orders/web", "coffee");
            server.broker().publish("orders/phone", "tea");
            await().atMost(TIMEOUT).untilAsserted(() -> assertEquals(List.of("coffee", "tea"), server.sales()));
            server.broker().awaitDrained("orders", TIMEOUT);

            database.execute("DELETE FROM shop.sale");
            server.reprise("replay", "start", "orders", "--from", "1h", "--yes");
            await().atMost(TIMEOUT).untilAsserted(() -> assertEquals(List.of("coffee", "tea"), server.sales()));

            server.stop();
            String log = server.log();
            assertFalse(log.contains("server-hook-failed"), log);
            assertTrue(log.contains("commit in one database transaction"), log);
            assertTrue(log.contains("Suspending server with 30000 ms timeout") && log.contains("stopped in"), log);
        }
    }
}
