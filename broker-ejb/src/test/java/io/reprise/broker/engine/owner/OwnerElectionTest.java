package io.reprise.broker.engine.owner;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.store.OwnerRow;
import io.reprise.broker.engine.store.OwnerTable;
import io.reprise.broker.engine.store.VpnStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two owners fall silent at the same time, and both stay in the view. */
class OwnerElectionTest {
    private final OwnerDirectory directory = new OwnerDirectory();

    @ParameterizedTest
    @CsvSource({"a, v", "c, w"})
    void theOwnerThatReportsTheLossOfItsDatabaseIsReplacedFirst(String reporter, String vpn) {
        directory.join(new View("b", Set.of("a", "b", "c"), true));
        OwnerElection election = new OwnerElection(new SilentOwners(), directory, "b", InstantSource.system());

        List<String> due = InMemoryCluster.soon()
                .until(
                        () -> {
                            election.read();
                            directory.reportCutOff(reporter);
                            return election.dueForTakeover();
                        },
                        vpns -> !vpns.isEmpty());

        assertThat(due).containsExactly(vpn);
    }

    private record View(String address, Set<String> members, boolean mayOwn) implements Membership {}

    private static final class SilentOwners implements OwnerTable {
        @Override
        public boolean requiresHeartbeat() {
            return true;
        }

        @Override
        public Duration ownerSilence() {
            return Duration.ofMillis(900);
        }

        @Override
        public List<OwnerRow> read() {
            return List.of(
                    new OwnerRow("v", 1, 0, "a", "a", false, 1, Instant.EPOCH),
                    new OwnerRow("w", 1, 0, "c", "c", false, 1, Instant.EPOCH));
        }

        @Override
        public VpnStore takeOver(OwnerRow observed, String node, String address) {
            throw observed.refusal();
        }
    }
}
