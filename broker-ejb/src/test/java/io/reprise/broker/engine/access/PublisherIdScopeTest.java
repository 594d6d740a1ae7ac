package io.reprise.broker.engine.access;

import static io.reprise.broker.engine.routing.PublisherSequenceTest.BRANCH;
import static io.reprise.broker.engine.routing.PublisherSequenceTest.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Publisher ids are scoped by user, so one user cannot cause another's messages to be dropped as duplicates [ADR 0021].
 */
class PublisherIdScopeTest {
    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private VpnSpi as(String username) {
        return new Acl(broker).as(username).vpn();
    }

    /** Returns the number of stored messages, which is 0 for a duplicate. */
    private static long stored(CommitOutcome outcome) {
        return outcome.orThrow().messages();
    }

    private static long publish(VpnSpi vpn, String publisher, long sequence) {
        return stored(vpn.commit(WorkUnit.publishing(message(publisher, sequence))));
    }

    @Test
    void theSameIdOfAnotherUserIsAnotherPublisher() {
        assertThat(publish(as("mallory"), "sensor", 1)).isOne();
        assertThat(publish(as("mallory"), "sensor", 9_000)).isOne();

        assertThat(publish(as("alice"), "sensor", 1)).isOne();
        assertThat(publish(broker.vpn, "sensor", 1)).isOne();
        assertThat(publish(as("alice"), "sensor", 1)).isZero();
        assertThat(publish(broker.vpn, "sensor", 1)).isZero();
        assertThat(broker.spooled("q")).isEqualTo(4);
    }

    @Test
    void userScopeIsRecoveredFromTheLogAndFromTheCheckpoint() {
        String longest = "ü".repeat(189);
        String longestId = "p".repeat(100);
        publish(as(longest), longestId, 5);

        broker = broker.restarted();
        assertThat(publish(as(longest), longestId, 5)).isZero();
        broker.backgroundTasks.runAll();
        broker = broker.restarted();

        assertThat(publish(as(longest), longestId, 5)).isZero();
        assertThat(publish(as("alice"), longestId, 5)).isOne();
    }

    @Test
    void applicationsWithoutCredentialsShareTheDefaultUsersScope() {
        publish(broker.vpn, "sensor", 1);

        assertThat(publish(as("default"), "sensor", 1)).isZero();
    }

    @Test
    void messageKeepsItsSendersScopeWhenAnotherUserCommitsIt() {
        VpnSpi alice = as("alice");
        WorkUnit unit = new WorkUnit().publish(alice.requirePublish(message("sensor", 1)));
        assertThat(stored(broker.vpn.commit(unit))).isOne();

        assertThat(publish(alice, "sensor", 1)).isZero();
        assertThat(publish(broker.vpn, "sensor", 1)).isOne();
    }

    @Test
    void preparedBranchOfAnotherUserDoesNotBlockTheSameId() {
        as("mallory").prepare(BRANCH, WorkUnit.publishing(message("sensor", 1))).orThrow();

        assertThat(publish(as("alice"), "sensor", 1)).isOne();
        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(publish(as("mallory"), "sensor", 1)).isZero();
    }

    @Test
    void differentUserAndIdPairsNeverCollide() {
        publish(as("a"), "bc", 1);

        assertThat(publish(as("ab"), "c", 1)).isOne();
        assertThat(publish(broker.vpn, "\0001:abc", 1)).isOne();
        assertThat(publish(broker.vpn, "1:abc", 1)).isOne();
    }
}
