package io.reprise.broker.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.state.SyntheticLog;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills a broker on MariaDB while it pages in and deletes the segments that a trim has passed [LOG.md L54]. */
@Tag("slow")
public class PagedIndexCrashTest {
    private static final int COMMITS = 60_000;
    private static final int TRIMMED_PER_ROUND = 17_000;
    private static final int ROUNDS = 2;

    private final MariaDbServer server = MariaDbServer.shared();
    private final String url = server.url(server.newDatabase());

    @Test
    void theLogAndTheBacklogAreWholeAndAllElseIsDeleted() throws IOException {
        fill();
        Random random = new Random(Seeds.seed());
        for (int round = 1; round <= ROUNDS; round++) {
            trimAndKill(round * TRIMMED_PER_ROUND, COMMITS - round * TRIMMED_PER_ROUND + 2_000 + random.nextInt(8_000));
        }

        try (TestBroker broker = TestBroker.onDatabase(url, InstantSource.system())) {
            int trimmed = ROUNDS * TRIMMED_PER_ROUND;
            assertThat(broker.core().paging().segments()).isPositive();
            assertThat(loggedIds(broker))
                    .isEqualTo(
                            LongStream.rangeClosed(trimmed + 1, COMMITS).boxed().toList());
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(
                            () -> broker.core().store().readHeads(0, trimmed).stream()
                                    .filter(entry -> entry.firstMsgId() > 0)
                                    .count(),
                            left -> left == trimmed / SyntheticLog.WAITING_EVERY);
            ConsumerSession session = broker.consume("waiting");
            for (int waiting = 1; waiting <= COMMITS / SyntheticLog.WAITING_EVERY; waiting++) {
                Delivery delivery = TestVpn.next(session);
                assertThat(delivery.msgId()).isEqualTo((long) waiting * SyntheticLog.WAITING_EVERY);
                broker.vpn.commit(WorkUnit.acknowledging(delivery)).orThrow();
            }
        }
    }

    private void fill() {
        long queueId;
        try (TestBroker broker = TestBroker.onDatabase(url, InstantSource.system())) {
            ReplayLogs.enable(broker.administration);
            broker.createQueue("waiting");
            queueId = broker.core().endpoint(EndpointKind.QUEUE, "waiting").id();
        }
        SyntheticLog.append(url, server.user(), server.password(), queueId, COMMITS, COMMITS);
    }

    private void trimAndKill(int throughMsgId, int atEntries) throws IOException {
        try (InteractiveProcess child = ChildJvm.start(
                PagedIndexCrashTest.class,
                url,
                server.user(),
                server.password(),
                Integer.toString(throughMsgId),
                Integer.toString(atEntries))) {
            child.awaitLine("reached", line -> {});
        }
    }

    private static List<Long> loggedIds(TestBroker broker) {
        List<Long> ids = new ArrayList<>();
        ReplayLog log = broker.administration.replayLog();
        for (List<LoggedMessage> page = log.after(0, 1_000);
                !page.isEmpty();
                page = log.after(ids.get(ids.size() - 1), 1_000)) {
            page.forEach(message -> ids.add(message.msgId()));
        }
        return ids;
    }

    /** Takes the URL, user and password, the last id to trim, and the number of entries at which to report. */
    public static void main(String[] args) throws IOException {
        TestBroker broker = TestBroker.onDatabase(
                args[0],
                args[1],
                args[2],
                TestSettings.defaults("child")
                        .withCheckpointInterval(Duration.ofMillis(50))
                        .withBackgroundTaskInterval(Duration.ofMillis(20))
                        .build());
        ReplayLog log = broker.administration.replayLog();
        log.trimBefore(log.after(Long.parseLong(args[3]), 1).get(0).id());
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> broker.core().entries().entries() < Long.parseLong(args[4]));
        System.out.println("reached");
        System.in.readAllBytes();
    }
}
