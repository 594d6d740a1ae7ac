package io.reprise.broker.it.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.setup.ShippedServer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Drives the {@link ShopServlet}, and keeps the ledger of what it has sent and received. */
public final class Shop implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration LOAD_INTERVAL = Duration.ofMillis(100);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String factory;
    private final Map<String, AtomicInteger> nextNumbers = new ConcurrentHashMap<>();
    private final Map<String, Map<Integer, String>> confirmed = new ConcurrentHashMap<>();
    private final List<Thread> load = new ArrayList<>();
    private volatile boolean stopped;

    /** @param factory the JNDI name of the connection factory to use */
    public Shop(String factory) {
        this.factory = factory;
    }

    public static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "shop.war")
                .addClasses(ShopServlet.class, InvoiceBean.class, Bodies.class);
    }

    /** Returns the number of the destination's next message. Sends take turns, so that the numbers give the order. */
    public synchronized int send(String destination, int count) {
        int first = nextNumbers
                .computeIfAbsent(destination, name -> new AtomicInteger())
                .getAndAdd(count);
        call("send?first=" + first + "&", destination, count)
                .forEach(line -> sentTo(destination).put(number(line), line));
        return first + count;
    }

    /** Sends a text of 12 MB that ends in half an emoji. */
    public void sendOversized(String destination) {
        call("send?first=" + Bodies.OVERSIZED + "&", destination, 1);
    }

    /** Returns a line for each message, which starts with its number and {@code intact}. */
    public List<String> receive(String source, int max) {
        return call("receive?", source, max);
    }

    public List<String> rollBack(String source, int max) {
        return call("rollBack?", source, max);
    }

    /** Keeps sending, and receiving more slowly, whether or not the server answers. */
    public void startLoad() {
        repeat(() -> {
            send("orders", 6);
            send("news", 6);
            send(InvoiceBean.QUEUE, 1);
        });
        repeat(() -> {
            receive("orders", 2);
            receive("audit", 2);
        });
    }

    private void repeat(Runnable work) {
        Thread thread = new Thread(() -> {
            while (!stopped) {
                try {
                    work.run();
                } catch (IllegalStateException unavailable) {
                    // The ledger allows either outcome for an unconfirmed transaction.
                }
                LockSupport.parkNanos(LOAD_INTERVAL.toNanos());
            }
        });
        load.add(thread);
        thread.start();
    }

    public void awaitTraffic() {
        int before = sentTo("news").size();
        await().atMost(TIMEOUT).until(() -> sentTo("news").size() >= before + 12);
    }

    /** Stops the load. */
    @Override
    public void close() {
        stopped = true;
        await().atMost(TIMEOUT).until(() -> load.stream().noneMatch(Thread::isAlive));
    }

    /** Empties the source. Each of its confirmed messages must have been received unchanged, once and in order. */
    public void verify(String source, String destination, IntPredicate belongs) throws IOException {
        verify(source, destination, belongs, () -> receive(source, 2_000).isEmpty());
    }

    /** Lets the bean finish its queue, and checks the same of its messages. */
    public void verifyBean(BooleanSupplier isEmpty) throws IOException {
        Files.createFile(ShippedServer.HOME.resolve(InvoiceBean.FULL_SPEED));
        verify(InvoiceBean.QUEUE, InvoiceBean.QUEUE, number -> true, isEmpty);
    }

    private void verify(String source, String destination, IntPredicate belongs, BooleanSupplier isEmpty)
            throws IOException {
        Map<Integer, String> expected = new TreeMap<>(sentTo(destination));
        expected.keySet().removeIf(number -> !belongs.test(number));
        int last = Collections.max(expected.keySet());
        await(source)
                .atMost(TIMEOUT)
                .until(() -> isEmpty.getAsBoolean() && receipts(source).containsKey(last));
        Map<Integer, String> received = receipts(source);
        expected.forEach(
                (number, line) -> assertThat(received.get(number)).as(source).isEqualTo(line));
        Campaign.log(source + ": " + expected.size() + " confirmed messages, each received once and in order");
    }

    /** Only a transaction whose commit was not confirmed may be repeated. */
    private static Map<Integer, String> receipts(String source) throws IOException {
        Map<Integer, String> received = new HashMap<>();
        int committed = -1;
        int previous = -1;
        for (String line : Files.readAllLines(ShippedServer.HOME.resolve(source + ".receipts"))) {
            if (line.equals(ShopServlet.BEGIN)) {
                previous = committed;
            } else if (line.equals(ShopServlet.COMMITTED)) {
                committed = previous;
            } else {
                assertThat(number(line)).as("order of " + source).isGreaterThan(previous);
                previous = number(line);
                received.put(previous, line);
            }
        }
        return received;
    }

    private Map<Integer, String> sentTo(String destination) {
        return confirmed.computeIfAbsent(destination, name -> new ConcurrentHashMap<>());
    }

    private static int number(String line) {
        return Integer.parseInt(line.substring(0, line.indexOf(' ')));
    }

    private List<String> call(String action, String name, int count) {
        HttpRequest request = HttpRequest.newBuilder(ShippedServer.HTTP_URI.resolve(
                        "/shop/" + action + "name=" + name + "&count=" + count + "&factory=" + factory))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(response.body());
            }
            return response.body().lines().toList();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
