package io.reprise.broker.ra.shared;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.InboundDelivery;
import io.reprise.broker.ra.inbound.RepriseActivationSpec;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchParticipant;
import io.reprise.broker.ra.xa.VpnXaResource;
import jakarta.jms.Message;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class SharedDataSourceTest {
    private static final String VPN = "shop";

    /** A linked node expects a new owner for the publish time-out, and only then reports a VPN as not served. */
    @RegisterExtension
    private final ObservedBroker broker =
            new ObservedBroker(settings -> settings.withPublishTimeout(Duration.ofSeconds(4)));

    private final ObservedVpn vpn = broker.createVpn(VPN);
    private final SlotDatabase database = new SlotDatabase(broker.store(VPN).slotTable());
    private final TransactionManager manager = TestTransactions.manager();
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final AdapterEnvironment environment =
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system());
    private final InboundDelivery inbound = new InboundDelivery(environment, name -> {
        if (name.equals(SlotDatabase.NAME)) {
            return database.dataSource();
        }
        throw new NameNotFoundException(name);
    });

    private final List<Message> received = new ArrayList<>();

    @BeforeEach
    void start() {
        vpn.createQueue("q");
        engine.open();
    }

    @Test
    void sendersShareTheirTransactionsWhileTheDefaultVpnIsNotServed() throws Exception {
        SharedDataSource shared = startSendersWithoutDefaultVpn(false);

        manager.begin();
        try {
            database.dataSource().getConnection().close();
            assertThat(shared.isEnlisted()).isTrue();
        } finally {
            manager.rollback();
        }
    }

    @Test
    void sendersCommitWithoutAnUnusableDatasourceThatIsNotRequired() throws Exception {
        database.granted = false;

        send(startSendersWithoutDefaultVpn(false));

        assertThat(vpn.createQueue("q").waiting()).hasSize(1);
    }

    @Test
    void sendersRollBackUntilARequiredDatasourceIsUsable() throws Exception {
        database.granted = false;
        SharedDataSource shared = startSendersWithoutDefaultVpn(true);

        assertThatThrownBy(() -> send(shared))
                .isInstanceOf(RollbackException.class)
                .hasStackTraceContaining("sharedDataSourceRequired")
                .hasStackTraceContaining("execute command denied");
        database.granted = true;
        runRetries();
        send(shared);

        assertThat(vpn.createQueue("q").waiting()).hasSize(1);
    }

    @Test
    void withoutTheConnectionHookARequiredDatasourceStopsSenders() throws Exception {
        System.setProperty(ServerTransactions.HOOK_CONNECTIONS.name(), "false");
        try {
            SharedDataSource shared = startSendersWithoutDefaultVpn(true);

            assertThatThrownBy(() -> send(shared))
                    .isInstanceOf(RollbackException.class)
                    .hasStackTraceContaining("reprise.hookConnections is false");
            assertThat(vpn.createQueue("q").waiting()).isEmpty();
        } finally {
            System.clearProperty(ServerTransactions.HOOK_CONNECTIONS.name());
        }
    }

    @Test
    void aBeanWaitsForItsDatasourceWhileItsSubscriptionCollectsMessages() throws Exception {
        database.granted = false;
        RepriseActivationSpec spec = sharing(SlotDatabase.NAME);
        spec.setDestinationType("jakarta.jms.Topic");
        spec.setSetupAttempts("1");
        inbound.activate(new TestContainer(manager, received::add), spec);
        runRetries();

        vpn.spi().commit(WorkUnit.publishing(TestVpn.message("q", "waits"))).orThrow();
        runRetries();

        assertThat(received).isEmpty();
        assertThat(broker.shared(Activations.class, Activations::new)
                        .list()
                        .get(0)
                        .reason())
                .contains("execute command denied");
        database.granted = true;
        runRetries();
        assertThat(received).hasSize(1);
        assertThat(received.get(0).getJMSRedelivered()).isFalse();
    }

    @Test
    void aBeanCannotRequireADatasourceThatItDoesNotShare() {
        RepriseActivationSpec spec = sharing("none");
        spec.setSharedDataSourceRequired("true");

        assertThatThrownBy(() -> inbound.activate(new TestContainer(manager, received::add), spec))
                .hasMessageContaining("the bean has no sharedDataSource");
    }

    @Test
    void sendersRequireTheirDatasourceByDefault() {
        System.setProperty(SharingSettings.PROPERTY, SlotDatabase.NAME);
        try {
            assertThat(SharingSettings.ofSenders()).contains(new SharingSettings(SlotDatabase.NAME, true));
        } finally {
            System.clearProperty(SharingSettings.PROPERTY);
        }
    }

    @Test
    void anOrdinaryFailureIsNoOutageOfADatasourceThatHasNeverWorked() {
        SharedDataSource shared = SharedDataSource.ofBean(
                new SharingSettings("java:/Mistyped", false), () -> "no datasource", VPN, "bean", environment);

        assertThat(shared.findOutage(List.of(new IllegalArgumentException("poison")), 1))
                .isEmpty();
    }

    private static RepriseActivationSpec sharing(String dataSource) {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setVpn(VPN);
        spec.setDestination("q");
        spec.setSharedDataSource(dataSource);
        return spec;
    }

    /** A slot that is locked and not written keeps the VPN from opening. */
    private SharedDataSource startSendersWithoutDefaultVpn(boolean required) {
        InMemoryVpnStore store = broker.store(Broker.DEFAULT_VPN);
        store.slotTable().lock(broker.spi().vpn(Broker.DEFAULT_VPN).leaseSlot(new WorkUnit()));
        store.takeOver();
        broker.spi().vpn(Broker.DEFAULT_VPN).commit(WorkUnit.publishing(TestVpn.message("t", "finds the VPN fenced")));
        soon().untilAsserted(() -> assertThatThrownBy(() -> broker.spi().requireStarted(Broker.DEFAULT_VPN)));
        SharedDataSource shared = SharedDataSource.ofSenders(
                new SharingSettings(SlotDatabase.NAME, required), database::dataSource, environment);
        shared.start(refusal -> {});
        executor.runAll();
        return shared;
    }

    private void runRetries() {
        for (int round = 0; round < 3; round++) {
            executor.elapseDelays();
            executor.runAll();
        }
    }

    private void send(SharedDataSource shared) throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(VpnXaResource.of(engine.vpn(VPN), new Sender(), shared));
        manager.commit();
    }

    private static final class Sender implements BranchParticipant {
        @Override
        public void join(Branch branch) {
            branch.unit().publish(TestVpn.message(TopicName.queueTopic("q").text(), "sent"));
        }

        @Override
        public void leave() {}

        @Override
        public void settled(Branch branch) {}

        @Override
        public void failDeliveries(Branch branch) {}
    }

    @Test
    void theReferencePageListsTheProperties() {
        MarkdownTable table = new MarkdownTable("Property", "Allowed", "Default", "Meaning");
        table.row(
                "`" + SharingSettings.PROPERTY + "`",
                "the JNDI name of a JTA datasource; `" + SharingSettings.NONE + "`",
                "`" + SharingSettings.NONE + "`",
                "The datasource with which senders and transacted beans [share transactions](../shared-transactions.md)."
                        + " An unusable one raises an alarm, and does not fail the deployment.");
        table.row(
                "`" + SharingSettings.REQUIRED_PROPERTY + "`",
                "`true`, `false`",
                "`true`",
                "Whether beans wait and senders roll back [while their shared datasource is unusable](../shared-transactions.md#if-the-datasource-is-unusable),"
                        + " instead of committing without it.");

        CheckedInDocument.named("reference/system-properties.md").assertSectionEquals("Shared transactions", table);
    }
}
