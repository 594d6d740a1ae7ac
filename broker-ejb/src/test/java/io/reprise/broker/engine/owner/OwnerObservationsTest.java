package io.reprise.broker.engine.owner;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.store.OwnerRow;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how long a node waits before it takes over a VPN whose owner sends no heartbeats. The view is the set of cluster members
 * that the node can reach.
 */
@NullMarked
class OwnerObservationsTest {
    private static final Set<String> SURVIVOR = Set.of("b");
    private static final Set<String> BOTH = Set.of("a", "b");
    private final OwnerObservations observations =
            new OwnerObservations(Duration.ofSeconds(6), row -> Optional.empty());
    private List<OwnerRow> rows = List.of(row("v", "a", 0, false));
    private long nowMillis;

    @Test
    void waitsThreeSecondsForAnOwnerOutsideTheView() {
        assertThat(millisUntilDue(SURVIVOR)).isEqualTo(3_000);
    }

    @Test
    void waitsSixSecondsForAnOwnerInTheView() {
        assertThat(millisUntilDue(BOTH)).isEqualTo(6_000);
    }

    @ParameterizedTest
    @CsvSource({"a, 1000", "c, 4000"})
    void waitsThreeSecondsOnlyForAnOwnerThatReportsTheLossOfItsDatabase(String reporter, long remainingMillis) {
        for (int reads = 0; reads < 8; reads++) {
            read(BOTH);
        }

        observations.cutOff(reporter);

        assertThat(millisUntilDue(BOTH)).isEqualTo(remainingMillis);
    }

    @Test
    void aHeartbeatCancelsTheOwnersReportOfALostDatabase() {
        read(BOTH);
        observations.cutOff("a");

        rows = List.of(row("v", "a", 1, false));

        assertThat(millisUntilDue(BOTH)).isEqualTo(6_000);
    }

    @Test
    void ignoresAReportFromAnOutageThatBothNodesSaw() {
        read(BOTH);
        observations.readFailed();
        observations.cutOff("a");

        assertThat(millisUntilDue(BOTH)).isEqualTo(6_000);
    }

    @Test
    void anOwnerWithoutItsDatabaseReportsThatToTheOtherNodes() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            OwnerDirectory directory = cluster.node(1).engine().shared(OwnerDirectory.class, OwnerDirectory::new);
            String owner = directory.owner(Broker.DEFAULT_VPN).orElseThrow().address();
            Set<String> reported = ConcurrentHashMap.newKeySet();
            directory.onCutOff(reported::add);

            cluster.node(0).loseDatabase();

            InMemoryCluster.soon().until(() -> reported.contains(owner));
        }
    }

    @Test
    void neverReplacesAnUnreachableOwnerThatSendsHeartbeats() {
        for (int reads = 0; reads < 100; reads++) {
            rows = List.of(row("v", "a", reads / 4, false));
            assertThat(read(SURVIVOR)).isEmpty();
        }
        assertThat(observations.owners().values()).singleElement().matches(Owner::heartbeatSeen);
    }

    @Test
    void restartsTheWaitAfterAFailedReadOfTheHeartbeats() {
        millisUntilDue(SURVIVOR);

        observations.readFailed();

        assertThat(observations.dueForTakeover("b", SURVIVOR, SURVIVOR::contains))
                .isEmpty();
        assertThat(millisUntilDue(SURVIVOR)).isEqualTo(3_000);
    }

    @Test
    void restartsTheWaitAfterASlowReadOfTheHeartbeats() {
        read(SURVIVOR);

        nowMillis += 1_001;

        assertThat(millisUntilDue(SURVIVOR)).isEqualTo(3_000);
    }

    @Test
    void takesAReleasedVpnAtOnceWhileItsOwnerIsStillInTheView() {
        rows = List.of(row("v", "a", 0, true));

        assertThat(millisUntilDue(BOTH)).isZero();
    }

    @Test
    void waitsOneSecondSoThatANodeWithFewerVpnsCanTakeOverFirst() {
        rows = List.of(row("v", "a", 0, true), row("w", "b", 0, false));

        assertThat(millisUntilDue(Set.of("b", "c"))).isEqualTo(1_000);
    }

    @Test
    void dividesVacantVpnsAmongTheMembers() {
        rows = Stream.of("v", "w", "x", "y").map(vpn -> row(vpn, "a", 0, true)).toList();
        Set<String> members = Set.of("b", "c");

        assertThat(read(members)).containsExactly("v", "x");
        assertThat(observations.dueForTakeover("c", members, members::contains)).containsExactly("w", "y");
    }

    private long millisUntilDue(Set<String> members) {
        long waited = 0;
        while (read(members).isEmpty() && waited < 60_000) {
            waited += 250;
        }
        return waited;
    }

    private List<String> read(Set<String> members) {
        nowMillis += 250;
        observations.read(rows, TimeUnit.MILLISECONDS.toNanos(nowMillis));
        return observations.dueForTakeover("b", members, members::contains);
    }

    private static OwnerRow row(String vpn, String owner, long touch, boolean released) {
        return new OwnerRow(vpn, 1, touch, owner, owner, released, 1, Instant.EPOCH);
    }
}
