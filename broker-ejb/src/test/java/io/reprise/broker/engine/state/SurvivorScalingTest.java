package io.reprise.broker.engine.state;

import static io.reprise.broker.engine.fixture.ScalingBroker.CONSUMED_PER_SURVIVOR;
import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.state.index.IndexInternals;
import io.reprise.broker.engine.state.index.LogTotals;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures the heap for messages that remain among many consumed ones; see docs/design/BENCHMARK.md. */
@Tag("bench")
@Timeout(1_200)
class SurvivorScalingTest {
    private static final int MAX_BYTES = 150;
    private static final long UNREAD = 1;
    private static final long BUSY = 2;

    static Stream<Arguments> sizes() {
        return Stream.of(System.getProperty("bench.survivors", "10000,100000").split(",", -1))
                .map(Integer::valueOf)
                .flatMap(size -> Stream.of(Arguments.of(size, false), Arguments.of(size, true)));
    }

    /** Each send and each acknowledgement is a commit. They are too many for a database, so they are applied to the state directly. */
    @ParameterizedTest
    @MethodSource("sizes")
    void theStateFollowsTheMessagesThatRemain(int survivors, boolean logged) {
        VpnStateFixture vpn = new VpnStateFixture();
        vpn.commit(new Effect.EndpointCreated(UNREAD), new Effect.EndpointCreated(BUSY));
        for (int i = 1; i <= survivors; i++) {
            send(vpn, UNREAD, logged);
            for (int consumed = 0; consumed < CONSUMED_PER_SURVIVOR; consumed++) {
                vpn.applyOnly(List.of(), VpnStateFixture.removed(BUSY, send(vpn, BUSY, logged)));
            }
            if (i % 50 == 0) {
                trimAndReclaim(vpn);
            }
        }
        vpn.commitEmpty(2 * IndexInternals.ENTRIES_PER_BLOCK);
        trimAndReclaim(vpn);

        String label = survivors + " survivors, " + (logged ? "logged" : "not logged");
        double running = report(label + ", B each", (double) vpn.dropState() / survivors);
        vpn.crash();
        assertThat(vpn.state().spooledMessages()).isEqualTo(survivors);
        double restarted = report(label + ", restarted, B each", (double) vpn.dropState() / survivors);

        assertThat(List.of(running, restarted)).allMatch(bytes -> bytes > 0 && bytes < MAX_BYTES);
    }

    private static long send(VpnStateFixture vpn, long endpoint, boolean logged) {
        long msgId = vpn.state().lastMsgId() + 1;
        vpn.applyOnly(List.of(VpnStateFixture.message(msgId, logged, endpoint)));
        return msgId;
    }

    /** Reclaims before the trim too, as a broker does while the replay log still has the messages. */
    private static void trimAndReclaim(VpnStateFixture vpn) {
        vpn.commit();
        vpn.checkpoint();
        vpn.reclaim();
        LogTotals log = vpn.state().log();
        vpn.commit(new Effect.Trimmed(vpn.state().lastMsgId(), log.loggedCount(), log.loggedBytes()));
        vpn.reclaim();
        vpn.checkpoint();
    }
}
