package io.reprise.broker.it.ahead;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * Takes one bean of each {@link BeanKind} through another test's fault, while the beans run ahead of their commits [ADR 57]. Used by one thread.
 *
 * <ol>
 *   <li>{@link #holdBacklog} gives each bean a new series of messages, and keeps it in its first calls.
 *   <li>The test stalls the broker's database, and calls {@link #runAhead}.
 *   <li>The test injects its fault, repairs it, and calls {@link #checkAfterFault} or {@link #checkNothingRepeated}.
 * </ol>
 *
 * <p>No message may then be missing, the relay must have sent each once, and a single session must have kept its order. A fault may repeat no more
 * than the manual's bound, and a suspension or stop nothing. No message may be counted without a call, and a call that began before the stall must be.
 */
public final class AheadLoad {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String DEAD_LETTERS = "ahead-dead";
    private static final int MAX_ATTEMPTS = 3;
    private static final int NO_POISON = 0;

    /** More than the commits for which several sessions wait after a failure. */
    private static final int MESSAGES_AFTER_FAILURE = 70;

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path folder;
    private final Supplier<RepriseClient> broker;
    private final int nodes;
    private final Map<BeanKind, Integer> sent = new EnumMap<>(BeanKind.class);
    private final Map<BeanKind, Set<Integer>> recorded = new EnumMap<>(BeanKind.class);

    private int series;
    private int poison = NO_POISON;
    private int deadLetters;

    /** @param broker returns a client of a running node */
    public AheadLoad(Path folder, Supplier<RepriseClient> broker, int nodes) {
        this.folder = folder;
        this.broker = broker;
        this.nodes = nodes;
    }

    /** Creates the queues, and has the application deployed on every node. */
    public void start(Consumer<WebArchive> deployment) throws IOException {
        Files.createDirectories(folder);
        RepriseClient client = broker.get();
        client.createQueue(DEAD_LETTERS, Map.of());
        for (BeanKind kind : BeanKind.values()) {
            String access = kind.sessions == 1 ? "exclusive" : "non-exclusive";
            client.createQueue(
                    kind.queue(),
                    Map.of("accessType", access, "maxRedelivery", MAX_ATTEMPTS, "deadMsgQueue", DEAD_LETTERS));
        }
        deployment.accept(AheadArchive.create(folder));
        awaitConsumers();
    }

    /** Waits until the beans of all nodes are bound. */
    public void awaitConsumers() {
        RepriseClient client = broker.get();
        for (BeanKind kind : BeanKind.values()) {
            client.awaitConsumers(kind.queue(), kind.sessions == 1 ? 1 : nodes, TIMEOUT);
        }
    }

    /** Sends each bean more than it may run ahead of, and returns when the broker has recorded the calls that wait. */
    public void holdBacklog() throws IOException, InterruptedException {
        if (deadLetters > 0) {
            beginSeries(NO_POISON);
            send(kind -> kind.sessions == 1 ? 0 : MESSAGES_AFTER_FAILURE, 0);
            checkNothingRepeated();
        }
        beginSeries(NO_POISON);
        Files.createFile(folder.resolve(RecordingBean.GATE));
        send(kind -> kind.bound() * (kind.sessions == 1 ? 1 : nodes) + 5, 0);
        RepriseClient client = broker.get();
        for (BeanKind kind : BeanKind.FED) {
            awaitCalls(kind, kind.sessions, () -> false);
            Set<Integer> held = ledger(kind).calls().stream().map(Call::number).collect(toSet());
            Awaitility.await("the owner to learn of the calls of " + kind)
                    .atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .until(() -> client.statistic(kind.queue(), "txUnackedMsgCount") >= held.size());
            // After a refused commit, one session's messages return uncounted.
            recorded.put(kind, kind.sessions == 1 && kind.asksToRunAhead() ? Set.of() : held);
        }
        send(kind -> 1, 0); // its log entry has the marks of those calls
    }

    /** Lets the calls return, and waits until each bean has got the messages that it gets only by running ahead of a stalled database. */
    public void runAhead() throws IOException {
        runAheadUnless(() -> false);
    }

    /** As {@link #runAhead}, but returns as soon as the stall has ended in another way, such as a takeover. */
    public void runAheadUnless(BooleanSupplier stallEnded) throws IOException {
        Files.delete(folder.resolve(RecordingBean.GATE));
        for (BeanKind kind : BeanKind.FED) {
            // The relay's spare sessions depend on the threads that other beans leave, and a cluster's owner soon loses
            // its VPN.
            boolean reachesBound = nodes == 1 && kind != BeanKind.RELAY;
            int calls = reachesBound ? kind.bound() : Math.min(kind.bound(), kind.sessions * nodes + 4);
            awaitCalls(kind, calls, stallEnded);
        }
    }

    /** Checks the series after one crash, failover or outage, and then that a failing message harms no other. Returns a summary. */
    public String checkAfterFault() throws IOException, InterruptedException {
        awaitDrained();
        String summary = BeanKind.FED.stream()
                .map(kind -> kind + " " + ledger(kind).repeated().size() + " of " + sent.get(kind))
                .collect(joining(", ", "repeated by beans that ran ahead: ", ""));
        Campaign.log(summary);
        checkSeries(ledger -> ledger.assertRepeatsOfOneFault(recorded.getOrDefault(ledger.kind(), Set.of())));

        beginSeries(5);
        send(kind -> 10, 0);
        deadLetters += BeanKind.FED.size();
        checkNothingRepeated();
        return summary;
    }

    /** Checks the series after a clean stop, a handover or no event at all. */
    public void checkNothingRepeated() {
        awaitDrained();
        checkSeries(ledger -> ledger.assertNoRepeats(poison, MAX_ATTEMPTS));
    }

    private void checkSeries(Consumer<CallLedger> repeats) {
        for (BeanKind kind : BeanKind.values()) {
            CallLedger ledger = ledger(kind);
            boolean relayed = kind == BeanKind.RELAYED;
            ledger.assertOneMessageEach(IntStream.rangeClosed(1, sent.getOrDefault(relayed ? BeanKind.RELAY : kind, 0))
                    .filter(number -> !relayed || number != poison)
                    .boxed()
                    .toList());
            repeats.accept(ledger);
            if (kind.sessions == 1) {
                ledger.assertOrder();
            }
        }
        assertThat(broker.get().depth(DEAD_LETTERS)).as("dead letters").isEqualTo(deadLetters);
    }

    private void beginSeries(int poisonNumber) {
        series++;
        poison = poisonNumber;
        sent.clear();
        recorded.clear();
    }

    private void send(ToIntFunction<BeanKind> messages, int workMillis) throws IOException, InterruptedException {
        StringBuilder lines = new StringBuilder();
        for (BeanKind kind : BeanKind.FED) {
            for (int i = messages.applyAsInt(kind); i > 0; i--) {
                int number = sent.merge(kind, 1, Integer::sum);
                lines.append("%s %d %d %d %b\n".formatted(kind.queue(), series, number, workMillis, number == poison));
            }
        }
        HttpResponse<String> response = HTTP.send(
                HttpRequest.newBuilder(broker.get().server().resolve("/ahead/series"))
                        .POST(BodyPublishers.ofString(lines.toString()))
                        .build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void awaitCalls(BeanKind kind, int calls, BooleanSupplier tooLate) {
        Awaitility.await(calls + " calls of " + kind)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> ledger(kind).calls().size(), seen -> seen >= calls || tooLate.getAsBoolean());
    }

    /** The relay comes before the queue that it fills. */
    private void awaitDrained() {
        RepriseClient client = broker.get();
        List.of(BeanKind.values()).forEach(kind -> client.awaitDrained(kind.queue(), TIMEOUT));
    }

    private CallLedger ledger(BeanKind kind) {
        return new CallLedger(kind, Call.readAll(Call.file(folder, series, kind.queue())));
    }
}
