package io.reprise.broker.engine.cluster;

import static io.reprise.broker.engine.cluster.ClusterSteps.createQueue;
import static io.reprise.broker.engine.cluster.ClusterSteps.texts;
import static io.reprise.broker.engine.cluster.ClusterSteps.unit;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The node that owns the VPN loses its database connection but still reaches the other nodes. One send is being written, and more
 * are queued behind it.
 */
class ReplacedOwnerTest {
    private static final List<String> QUEUED =
            IntStream.range(0, 50).mapToObj(Integer::toString).toList();

    @AutoClose
    private final InMemoryCluster cluster = InMemoryCluster.start(
            2,
            settings -> settings.withBackgroundTaskInterval(Duration.ofHours(1))
                    .withCheckpointInterval(Duration.ofHours(1)));

    private final VpnCore core = FeatureHost.of(() -> cluster.node(0).engine())
            .scope(Caller.management(Broker.DEFAULT_VPN))
            .core();

    private final Blocker blocker = new Blocker();

    @BeforeEach
    void createTheQueue() {
        createQueue(cluster.node(0).administration(), "q", "t");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void queuedSendsGoToTheNewOwnerInOrder(int sender) {
        blocker.released.complete(true);

        assertQueuedSendsMove(cluster.node(sender).vpn());
    }

    /** The commit thread cannot be interrupted while it waits for a new database connection, so the sends must move without it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Tag("system")
    void queuedSendsDoNotWaitForACommitThreadThatHangs(int sender) {
        try {
            assertQueuedSendsMove(cluster.node(sender).vpn());
        } finally {
            blocker.released.complete(true);
        }
    }

    /** Returns a send that the commit thread has put in the commit that it is building. No later send joins that commit. */
    private PendingOutcome beginWriting(VpnSpi vpn) {
        Blocker pause = core.offer(new Blocker());
        pause.reached.join();
        cluster.catalog().store(Broker.DEFAULT_VPN).beginOutage();
        PendingOutcome send = vpn.submit(unit("being written"));
        soon().until(() -> core.waitingOperations() > 0);
        core.offer(blocker);
        pause.released.complete(true);
        blocker.reached.join();
        return send;
    }

    private void assertQueuedSendsMove(VpnSpi vpn) {
        PendingOutcome beingWritten = beginWriting(vpn);
        List<PendingOutcome> queued =
                QUEUED.stream().map(text -> vpn.submit(unit(text))).toList();
        soon().until(() -> core.waitingOperations() >= QUEUED.size());

        cluster.node(0).loseDatabase();

        assertThat(queued).extracting(PendingOutcome::await).allMatch(CommitOutcome.Stored.class::isInstance);
        assertThat(texts(cluster, "q")).isEqualTo(QUEUED);
        assertThat(beingWritten.await()).isInstanceOf(CommitOutcome.Unknown.class);
    }

    /** Blocks the commit thread at this position in the publish queue. It ends the current commit if that is not empty. */
    private static final class Blocker extends Operation {
        final CompletableFuture<Boolean> reached = new CompletableFuture<>();
        final CompletableFuture<Boolean> released = new CompletableFuture<>();

        Blocker() {
            super(60_000);
        }

        @Override
        protected int intakeKib() {
            return 1;
        }

        @Override
        protected boolean decide(Draft draft) {
            reached.complete(true);
            released.join();
            settle(new CommitOutcome.Stored(0, 0));
            return draft.isEmpty();
        }
    }
}
