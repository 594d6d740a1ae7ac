package io.reprise.broker.it.management;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.model.testing.Samples;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests long queue listings in a separate VPN: paging while queues are created and deleted, and the speed of the first
 * page.
 */
@RunAsClient
class LongListIT extends ManagementSuite {
    private static final String VPN = "SEMP/v2/config/msgVpns/long";
    private static final String SHORT_LIST_VPN = "SEMP/v2/config/msgVpns/short";
    private static final String QUEUES = VPN + "/queues";
    private static final int THREADS = 4;
    private static final int CHANGED = Samples.of(1_000);
    private static final int UNTOUCHED = 100;
    private static final int SAMPLES = 200;
    /** The query that the console sends when it opens its list of queues. */
    private static final String CONSOLE_QUERY =
            "?count=25&sort=name&select=queueName,spooledMsgCount,spooledBytes,oldestSpooledTime,"
                    + "rxMsgRate,txMsgRate,bindCount,redeliveredMsgs,heldMsgCount,delayedMsgCount,ingressEnabled,egressEnabled,replayState";

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    @BeforeEach
    void createVpn() {
        ok(as("admin").json("PUT", VPN, "{}"));
        ok(as("admin").json("PUT", SHORT_LIST_VPN, "{}"));
    }

    @AfterEach
    void deleteVpn() {
        for (List<String> names = names("count=100"); !names.isEmpty(); names = names("count=100")) {
            inParallel(names.size(), names::get, LongListIT::delete);
        }
        ok(as("admin").delete(VPN));
        inParallel(9, i -> "q" + i, queue -> as("admin").delete(SHORT_LIST_VPN + "/queues/" + queue));
        ok(as("admin").delete(SHORT_LIST_VPN));
        threads.shutdownNow();
    }

    @Test
    void pagingHasNoDuplicatesOrGapsWhileQueuesAreCreatedAndDeleted() {
        long seed = Campaign.seed();
        Campaign.log("lists that change, seed " + seed);
        TreeSet<String> untouched = new TreeSet<>();
        IntStream.range(0, UNTOUCHED).forEach(i -> untouched.add("q%05d-stays".formatted(i * CHANGED / UNTOUCHED)));
        untouched.forEach(LongListIT::create);
        List<String> changed = new ArrayList<>(
                IntStream.range(0, CHANGED).mapToObj("q%05d"::formatted).toList());
        Collections.shuffle(changed, new Random(seed));

        CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> {
            inParallel(CHANGED, changed::get, LongListIT::create);
            inParallel(CHANGED, changed::get, LongListIT::delete);
        });
        int passes = 0;
        while (!changes.isDone() || passes == 0) {
            List<String> seen = readAllPages(1 + new Random(seed + passes).nextInt(100));
            assertThat(seen)
                    .as("seed " + seed)
                    .doesNotHaveDuplicates()
                    .isSorted()
                    .containsAll(untouched);
            passes++;
        }
        changes.join();

        assertThat(readAllPages(100)).containsExactlyElementsOf(untouched);
    }

    /** Measures the two lists alternately, so that other load on the machine affects both equally. */
    @Test
    @Tag("bench")
    void firstPageOfLongListTakesLessThanTwiceAsLongAsOfShortList() {
        int queues = Campaign.queues();
        String shortList = "SEMP/v2/monitor/msgVpns/short/queues" + CONSOLE_QUERY;
        String longList = "SEMP/v2/monitor/msgVpns/long/queues" + CONSOLE_QUERY;
        inParallel(9, i -> "q" + i, queue -> ok(as("admin").json("PUT", SHORT_LIST_VPN + "/queues/" + queue, "{}")));
        inParallel(queues - 1, "q%05d"::formatted, LongListIT::create);

        long[] shortListNanos = new long[SAMPLES];
        long[] longListNanos = new long[SAMPLES];
        for (int i = -SAMPLES; i < SAMPLES; i++) {
            shortListNanos[Math.max(i, 0)] = timeRequest(shortList);
            longListNanos[Math.max(i, 0)] = timeRequest(longList);
        }

        Campaign.recordResult(
                "first page of a list",
                queues,
                "none",
                "median of " + SAMPLES + ": " + median(shortListNanos) / 1_000 + " µs with 10 queues, "
                        + median(longListNanos) / 1_000 + " µs with all, "
                        + medianMillis(longList.replace("sort=name", "sort=depth")) + " ms by depth, "
                        + medianMillis(longList + "&search=q099") + " ms with a search");
        assertThat(as("monitor").get(shortList).meta().getInt("count")).isEqualTo(10);
        assertThat(as("monitor").get(longList).meta().getInt("count")).isEqualTo(queues);
        assertThat(median(longListNanos)).isLessThan(2 * median(shortListNanos));
    }

    private static long medianMillis(String list) {
        return median(IntStream.range(0, SAMPLES)
                        .mapToLong(i -> timeRequest(list))
                        .toArray())
                / 1_000_000;
    }

    private static long timeRequest(String list) {
        long from = System.nanoTime();
        ok(as("monitor").get(list));
        return System.nanoTime() - from;
    }

    private static long median(long[] nanos) {
        long[] sorted = nanos.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }

    /** Pages through the list and returns all names, except that of the dead message queue. */
    private static List<String> readAllPages(int pageSize) {
        List<String> seen = new ArrayList<>();
        for (String next = "select=queueName&count=" + pageSize; !next.isEmpty(); ) {
            ApiResponse page = ok(as("monitor").get(QUEUES + "?" + next));
            seen.addAll(page.column("queueName"));
            next = page.nextPage();
        }
        seen.remove("#DEAD_MSG_QUEUE");
        return seen;
    }

    private static List<String> names(String query) {
        return as("monitor")
                .get(QUEUES + "?where=queueName!=%23*&select=queueName&" + query)
                .column("queueName");
    }

    private void inParallel(int count, IntFunction<String> name, Consumer<String> action) {
        AtomicInteger next = new AtomicInteger();
        CompletableFuture.allOf(IntStream.range(0, THREADS)
                        .mapToObj(thread -> CompletableFuture.runAsync(
                                () -> {
                                    for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                                        action.accept(name.apply(i));
                                    }
                                },
                                threads))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private static void create(String queue) {
        ok(as("admin").json("POST", QUEUES, "{'queueName':'" + queue + "'}"));
    }

    private static void delete(String queue) {
        ok(as("admin").delete(QUEUES + "/" + Api.encoded(queue)));
    }

    private static ApiResponse ok(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response;
    }
}
