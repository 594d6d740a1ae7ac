package io.reprise.broker.it.run;

import static io.reprise.broker.it.demo.EarthquakePager.QUEUE;

import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.it.demo.DemonstrationResult;
import io.reprise.broker.it.demo.EarthquakePager;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The step in which a bean's HTTP service is down for a few seconds. The bean pauses, and resumes by itself. */
record OutageStep(ServerManagement management, RepriseClient client, PrintStream out) {
    private static final String APPLICATION = "pager.war";
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int OUTAGE_SECONDS = 3;

    /** Recreates the queue, which an interrupted run may have left. */
    void prepare() {
        if (client.hasQueue(QUEUE)) {
            client.deleteQueue(QUEUE);
        }
        client.createQueue(QUEUE, Map.of());
        client.subscribe(QUEUE, "quakes/*/earthquake/strong");
    }

    void run(Counts counts) {
        int port = FreePort.any();
        management.deploy(application(port));
        Map<String, ModelNode> paused = Awaitility.await("the bean's probes")
                .atMost(TIMEOUT)
                .until(() -> client.statistics(QUEUE), OutageStep::hasProbed);
        out.println("Outage: a bean's HTTP service is down. Its queue says: "
                + field(paused, "conditionReason").asString());
        counts.add("waiting during the outage", client.depth(QUEUE), DemonstrationResult.STRONG);

        out.println("Outage: starting the service; the next probe resumes the bean");
        counts.add("posted after the outage", serveUntilDrained(port), DemonstrationResult.STRONG);
        counts.add("dead-lettered by the outage", client.statistic(QUEUE, "maxRedeliveryExceededToDmqMsgCount"), 0);
        management.undeploy(APPLICATION);
        client.deleteQueue(QUEUE);
    }

    private static boolean hasProbed(Map<String, ModelNode> queue) {
        return field(queue, "nextProbeTime").asLong(0)
                        - field(queue, "pausedSinceTime").asLong(0)
                >= OUTAGE_SECONDS;
    }

    private static ModelNode field(Map<String, ModelNode> queue, String name) {
        return queue.getOrDefault(name, new ModelNode());
    }

    /** Runs the service until the queue is empty, and returns the number of requests. */
    private int serveUntilDrained(int port) {
        AtomicInteger requests = new AtomicInteger();
        HttpServer service = listen(port);
        service.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                requests.incrementAndGet();
                exchange.sendResponseHeaders(204, -1);
            }
        });
        service.start();
        try {
            client.awaitDrained(QUEUE, TIMEOUT);
            return requests.get();
        } finally {
            service.stop(0);
        }
    }

    private static HttpServer listen(int port) {
        try {
            return HttpServer.create(new InetSocketAddress(HOST, port), 0);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static WebArchive application(int port) {
        return ShrinkWrap.create(WebArchive.class, APPLICATION)
                .addClass(EarthquakePager.class)
                .setWebXML(new StringAsset("""
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <env-entry>
                    <env-entry-name>%s</env-entry-name>
                    <env-entry-type>java.lang.String</env-entry-type>
                    <env-entry-value>http://%s:%s/</env-entry-value>
                  </env-entry>
                </web-app>""".formatted(EarthquakePager.SERVICE, HOST, port)));
    }
}
