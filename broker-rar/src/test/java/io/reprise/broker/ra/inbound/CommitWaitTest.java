package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchRegistry;
import io.reprise.broker.ra.xa.DecisionHost;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.naming.NameNotFoundException;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bean's node does not own the VPN. {@code OvertakenCommitIT} has the real transaction log and database. */
@OverLink
class CommitWaitTest {
    private final InMemoryBroker engine = InMemoryBroker.startAt(FormatLevel.PREVIOUS);

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker(engine);

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final List<Unfinished> log = new ArrayList<>();
    private boolean interruptsNextCommit;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneSessionWaitsForItsCommitAndSaysSo(boolean finalized) throws Exception {
        if (finalized) {
            engine.finalizeUpgrade();
        }
        interruptsNextCommit = true;

        deploy(1);

        assertThat(vpn.acknowledged()).hasSize(1);
        assertThat(condition()).isEqualTo(EndpointCondition.COMMIT_UNFINISHED);
        assertContinuesAfterRecovery();
    }

    @ParameterizedTest
    @CsvSource({"q, 0", "another, 3", "'', 3"})
    void oneSessionWaitsForAnEarlierCommitOfItsEndpoint(String endpoint, int processed) throws Exception {
        log.add(new Unfinished("earlier", Broker.DEFAULT_VPN, "Shop", endpoint));

        deploy(1);

        assertThat(vpn.acknowledged()).hasSize(processed);
        assertContinuesAfterRecovery();
    }

    @Test
    void severalSessionsDoNotWait() throws Exception {
        engine.finalizeUpgrade();
        interruptsNextCommit = true;

        deploy(2);

        assertThat(vpn.acknowledged()).hasSize(3);
        assertThat(condition()).isEqualTo(EndpointCondition.OK);
    }

    private void assertContinuesAfterRecovery() {
        log.clear();
        poll();
        assertThat(vpn.acknowledged()).hasSize(3);
        assertThat(condition()).isEqualTo(EndpointCondition.OK);
    }

    private EndpointCondition condition() {
        return engine.administration().endpointHealth(EndpointKind.QUEUE, "q").condition();
    }

    private void deploy(int sessions) throws Exception {
        BranchRegistry.of(broker.spi()).setDecisionsIfAbsent(new ScriptedLog());
        vpn.createQueue("q");
        Stream.of("a", "b", "c").forEach(text -> vpn.put("q", text));
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination("q");
        spec.setMaxSession(String.valueOf(sessions));
        EngineAccess access = new EngineAccess(executor, () -> broker::spi);
        access.open();
        new InboundDelivery(
                        new AdapterEnvironment(access, executor, TestTransactions.server(), InstantSource.system()),
                        name -> {
                            throw new NameNotFoundException(name);
                        })
                .activate(new TestContainer(TestTransactions.manager(), message -> {}), spec);
        executor.runAll();
        poll();
    }

    private void poll() {
        executor.elapseDelays();
        executor.runAll();
    }

    private final class ScriptedLog implements DecisionHost {
        @Override
        public void branchBegan(Branch branch, String vpnName) {
            if (interruptsNextCommit) {
                interruptsNextCommit = false;
                branch.markCommitUnfinished("own");
                log.add(new Unfinished("own", vpnName, "Shop", "q"));
            }
        }

        @Override
        public List<Unfinished> unfinished(String vpnName) {
            return log;
        }

        @Override
        public List<BranchId> recover() {
            return List.of();
        }

        @Override
        public boolean commit(BranchId xid) {
            return false;
        }

        @Override
        public boolean protects(Xid xid) {
            return false;
        }
    }
}
