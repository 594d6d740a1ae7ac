package com.example.shop;

import static com.example.shop.ShopServer.TIMEOUT;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.RepriseClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests two provisioned nodes with the variables of kubernetes.yaml: {@code mvn -Pcluster verify}. */
@EnabledIfSystemProperty(named = "reprise.layer", matches = "reprise-cluster")
class ClusterIT {
    private final List<String> ordered = new ArrayList<>();

    @Test
    void recordsEachOrderOnceAcrossACrashAndAStop(@TempDir Path folder) throws Exception {
        try (ShopDatabase database = new ShopDatabase();
                ShopServer first = new ShopServer("shop-0", database);
                ShopServer second = new ShopServer("shop-1", database)) {
            startCluster(folder.resolve("cluster.p12"), first, second);

            releaseBacklog(second.broker());
            first.kill();
            awaitSales(second);

            first.start();
            first.awaitReady();
            releaseBacklog(first.broker());
            second.stop();
            awaitSales(first);
        }
    }

    /** Starts the nodes one after the other, so that the first owns the VPN. */
    private static void startCluster(Path key, ShopServer... nodes) throws Exception {
        ShopServer.run(
                System.getProperty("java.home") + "/bin/keytool", "-genkeypair", "-keyalg", "EC", "-dname", "CN=shop",
                "-storepass", "change-me", "-keystore", key.toString());
        int[] ports = {FreePort.any(), FreePort.any()};
        for (int i = 0; i < nodes.length; i++) {
            nodes[i].set("REPRISE_CLUSTER_MEMBERS", "localhost[%d],localhost[%d]".formatted(ports[0], ports[1]));
            nodes[i].set("REPRISE_CLUSTER_ADDRESS", "127.0.0.1");
            nodes[i].set("REPRISE_CLUSTER_PORT", Integer.toString(ports[i]));
            nodes[i].set("REPRISE_CLUSTER_KEYSTORE", nodes[i].mount(key));
            nodes[i].set("REPRISE_CLUSTER_KEYSTORE_PASSWORD", "change-me");
            nodes[i].start();
            nodes[i].awaitReady();
        }
    }

    /** Queues 200 orders, and returns when the beans have begun to work on them. */
    private void releaseBacklog(RepriseClient broker) {
        broker.changeQueue("orders", Map.of("egressEnabled", false));
        for (int i = 0; i < 200; i++) {
            String item = "item %03d".formatted(ordered.size());
            broker.publish("orders/web", item);
            ordered.add(item);
        }
        broker.changeQueue("orders", Map.of("egressEnabled", true));
        await().atMost(TIMEOUT).until(() -> broker.depth("orders") < 200);
    }

    private void awaitSales(ShopServer survivor) throws Exception {
        RepriseClient broker = survivor.broker();
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> broker.depth("orders") == 0);
        assertEquals(ordered, survivor.sales());
    }
}
