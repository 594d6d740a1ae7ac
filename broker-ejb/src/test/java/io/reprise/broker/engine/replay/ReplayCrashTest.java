package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.ReplayingProcess.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.ReplayingProcess;
import io.reprise.broker.engine.vpn.ReplayingProcess.Step;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.Seeds;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A broker that is killed in any state of a replay resumes from its log. No message is skipped, no durably acknowledged
 * message is redelivered, and the order is kept. For a longer run, set {@code -Dcampaign.replay.kills=50}.
 */
@Tag("system")
class ReplayCrashTest {
    private static final int PUBLISHED_BEFORE = 60;
    private static final int UNACKED = 12;

    @TempDir
    Path folder;

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();

    /** One line of the event file that the processes write. */
    private record Event(char type, int generation, long msgId, int count) {
        static Event parse(String line) {
            String[] parts = line.split(" ");
            boolean published = parts[0].equals("P");
            return new Event(
                    parts[0].charAt(0),
                    published ? 0 : Integer.parseInt(parts[1]),
                    Long.parseLong(parts[published ? 1 : 2]),
                    parts.length > 3 ? Integer.parseInt(parts[3]) : 0);
        }

        String key() {
            return generation + "/" + msgId;
        }
    }

    @Test
    void replayResumesCorrectlyAfterAKillAtAnyStep() throws Exception {
        int kills = Integer.getInteger("campaign.replay.kills", 8);
        long seed = Long.getLong("campaign.replay.seed", Seeds.seed());
        Path file = folder.resolve("events");
        prepare(file);
        Map<String, Integer> killed = new HashMap<>();

        Random random = new Random(seed);
        for (int i = 0; i < kills; i++) {
            killed.merge(kill(i, random, file), 1, Integer::sum);
        }
        ReplayStatus last = drain(file);

        System.getLogger(ReplayCrashTest.class.getName())
                .log(
                        System.Logger.Level.INFO,
                        "{0} kills, seed {1}: {2}; {3} replays, {4} complete",
                        kills,
                        Long.toString(seed),
                        killed,
                        last.startCount(),
                        last.successCount());
        verify(Files.readAllLines(file).stream().map(Event::parse).toList(), kills);
    }

    private TestBroker open() {
        return TestBroker.onDatabase(server.url(schema), server.user(), server.password());
    }

    private void prepare(Path file) throws IOException {
        try (TestBroker broker = open();
                FileOutputStream events = new FileOutputStream(file.toFile(), true)) {
            ReplayLogs.enable(broker.administration);
            EndpointSettings limitedSettings = EndpointSettings.clientCreated(EndpointKind.QUEUE)
                    .with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, (long) UNACKED);
            broker.createQueue(QUEUE, limitedSettings, "t/>");
            for (int i = 0; i < PUBLISHED_BEFORE; i++) {
                ReplayingProcess.publish(broker, events);
            }
        }
    }

    /**
     * Runs a broker and kills it, in successive rounds before and after each step or at a random moment. Returns a
     * description of that moment.
     */
    private String kill(int round, Random random, Path file) throws IOException {
        Step step = Step.values()[round / 2 % Step.values().length];
        boolean after = round % 2 == 1;
        boolean restartsReplay = random.nextInt(4) == 0;
        // For a kill at a random moment, the maximum number of acknowledgements before it.
        int acknowledged = step == Step.NONE ? 1 + random.nextInt(PUBLISHED_BEFORE) : Integer.MAX_VALUE;
        try (ReplayingProcess process = ReplayingProcess.start(
                server.url(schema), server.user(), server.password(), file, step, after, restartsReplay)) {
            process.await(acknowledged);
        }
        return step == Step.NONE ? "at random" : (after ? "after " : "before ") + step;
    }

    private ReplayStatus drain(Path file) throws IOException {
        try (TestBroker broker = open();
                FileOutputStream events = new FileOutputStream(file.toFile(), true);
                ConsumerSession session = broker.consume(QUEUE)) {
            ReplayStatus status = status(broker);
            Delivery delivery = receive(session, Duration.ofSeconds(5));
            while (delivery != null || status.state().isRunning()) {
                if (delivery != null) {
                    ReplayingProcess.consume(broker.core(), broker, delivery, events);
                }
                delivery = receive(session, Duration.ofMillis(100));
                status = status(broker);
            }
            assertThat(status.state()).isEqualTo(ReplayState.COMPLETE);
            assertThat(broker.administration
                            .endpointStatistics(EndpointKind.QUEUE, QUEUE)
                            .spooledMsgCount())
                    .isZero();
            return status;
        }
    }

    private static ReplayStatus status(TestBroker broker) {
        return broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, QUEUE);
    }

    /**
     * Checks the events. The generation numbers the queue's successive backlogs: replayed copies have an even one, and the live
     * messages that follow have the next odd one.
     */
    private static void verify(List<Event> events, int kills) {
        TreeSet<Long> published = new TreeSet<>();
        events.stream().filter(event -> event.type() == 'P').forEach(event -> published.add(event.msgId()));
        Map<Integer, Set<Long>> received = new HashMap<>();
        Set<String> acknowledged = new HashSet<>();
        int lastReplay = 0;
        int unseenAttempts = 0;
        for (Event event : events) {
            if (event.type() == 'A') {
                acknowledged.add(event.key());
            } else if (event.type() == 'R' && event.generation() > 1) {
                assertThat(acknowledged).as("acknowledged, and came again").doesNotContain(event.key());
                int replay = event.generation() / 2 * 2;
                Set<Long> before = received.computeIfAbsent(replay, none -> new HashSet<>());
                assertThat(missing(published, event.msgId(), before))
                        .as("skipped before %s", event)
                        .isEmpty();
                unseenAttempts += before.add(event.msgId()) ? event.count() - 1 : 0;
                lastReplay = Math.max(lastReplay, replay);
            }
        }
        // A kill may count the one delivery that the session was starting. Several kills can hit the same message.
        assertThat(unseenAttempts).as("attempts that the consumer never saw").isLessThanOrEqualTo(kills);
        assertThat(missing(published, Long.MAX_VALUE, received.getOrDefault(lastReplay, Set.of())))
                .as("never came in the last replay")
                .isEmpty();
    }

    private static List<Long> missing(TreeSet<Long> published, long before, Set<Long> received) {
        List<Long> missing = new ArrayList<>(published.headSet(before));
        missing.removeAll(received);
        return missing;
    }
}
