package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.store.AppendResult.Kind;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.process.InteractiveProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests two processes on one database [LOG.md L7, L10]. The owner is paused during a commit, another process takes over, and the
 * former owner resumes. All its confirmed log entries (commits) must be stored, and none of its entries may follow the takeover.
 */
@Timeout(120)
@Tag("system")
class L7TwoProcessesTest {
    private static final int ENTRIES_BEFORE_PAUSE = 30;

    private static FaultyProxy proxy;
    private static Database database;
    private static InteractiveProcess owner;

    private final String vpn = TestDatabase.newVpn();

    @BeforeAll
    static void startTheOwner() throws IOException {
        MariaDbServer server = MariaDbServer.shared();
        proxy = new FaultyProxy(server.port(), TestDatabase.MARKER);
        database = TestDatabase.connect(
                server.port(), DatabaseOptions.defaults().withLiveOwnerWait(Duration.ofSeconds(10)));
        owner = ChildJvm.start(
                AppendingProcess.class,
                server.url(TestDatabase.schema(), proxy.port()),
                server.user(),
                server.password());
    }

    @AfterAll
    static void killTheOwner() throws IOException {
        owner.close();
        database.close();
        proxy.close();
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"NONE", "HOLD_REQUEST", "HOLD_ANSWER"})
    void fencesAnOwnerStoppedInTheMiddleOfACommit(Fault fault) throws IOException, InterruptedException {
        List<long[]> acknowledged = new ArrayList<>();
        owner.writeLine(vpn);
        assertThat(owner.nextLine()).startsWith("OPEN 1 1");
        readAcknowledged(acknowledged, ENTRIES_BEFORE_PAUSE);
        if (fault != Fault.NONE) {
            proxy.arm(fault);
            proxy.awaitHeld();
        }

        owner.process().pause();
        try (VpnStore next = database.openVpn(vpn, "parent")) {
            long last = TestDatabase.appendEntries(next, next.openingCommitNo() + 1, 5);
            owner.process().resume();
            proxy.resume();
            String end = readAcknowledged(acknowledged, Integer.MAX_VALUE);

            assertThat(end).startsWith("END " + Kind.FENCED);
            assertThat(noncesOf(1, next.openingCommitNo() - 1))
                    .containsAll(acknowledged.stream().map(entry -> entry[1]).toList());
            assertThat(acknowledged).extracting(entry -> entry[0]).allMatch(slot -> slot < next.openingCommitNo());
            assertThat(TestDatabase.queryLongs("SELECT epoch FROM log_entry WHERE vpn = '" + vpn + "' AND commit_no >= "
                            + next.openingCommitNo()))
                    .hasSize(6)
                    .containsOnly(next.epoch());
            assertThat(next.append(TestDatabase.entry(next, last + 1)).kind()).isEqualTo(Kind.COMMITTED);
        }
    }

    /**
     * Reads ACK lines until {@code count} entries are acknowledged, or until the owner prints another line. Returns the
     * last line read.
     */
    private String readAcknowledged(List<long[]> acknowledged, int count) {
        String line = "";
        while (acknowledged.size() < count) {
            line = owner.nextLine();
            if (!line.startsWith("ACK ")) {
                return line;
            }
            String[] words = line.split(" ");
            acknowledged.add(new long[] {Long.parseLong(words[1]), Long.parseLong(words[2])});
        }
        return line;
    }

    private List<Long> noncesOf(long fromCommitNo, long toCommitNo) {
        return TestDatabase.queryLongs("SELECT nonce FROM log_entry WHERE vpn = '" + vpn
                + "' AND epoch = 1 AND commit_no BETWEEN " + fromCommitNo + " AND " + toCommitNo);
    }
}
