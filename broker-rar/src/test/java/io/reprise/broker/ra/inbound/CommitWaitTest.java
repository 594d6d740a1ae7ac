package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchRegistry;
import jakarta.jms.MessageListener;
import jakarta.transaction.Synchronization;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bean's node does not own the VPN. {@code OvertakenCommitIT} has the real transaction log and database. */
@OverLink
class CommitWaitTest {
    private final InMemoryBroker engine = InMemoryBroker.start();

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker(engine);

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final List<Unfinished> log = new ArrayList<>();
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private final MessageBuilder sent = Message.to(TopicName.queueTopic("q"));
    private MessageListener bean = message -> {};
    private boolean interruptsNextCommit;

    @Test
    void oneSessionWaitsForItsCommitAndSaysSo() throws Exception {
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
    void severalSessionsDoNotWaitWithoutAGroup() throws Exception {
        interruptsNextCommit = true;

        deploy(2);

        assertThat(vpn.acknowledged()).hasSize(3);
        assertThat(condition()).isEqualTo(EndpointCondition.OK);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 1", "false, 3, 1", "false, 0, 3"})
    void severalSessionsWaitWhereTheQueueOrdersTheirGroup(boolean groupOrder, int partitions, int processed)
            throws Exception {
        useGroup(groupOrder, partitions);
        interruptsNextCommit = true;

        deploy(4);

        assertThat(vpn.acknowledged()).hasSize(processed);
        assertThat(condition()).isEqualTo(processed == 1 ? EndpointCondition.COMMIT_UNFINISHED : EndpointCondition.OK);
        assertContinuesAfterRecovery();
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 1", "true, 0, 5", "false, 64, 1", "false, 64, 5"})
    void otherGroupsPassAnUnfinishedCommit(boolean groupOrder, int partitions, String batch) throws Exception {
        useGroup(groupOrder, partitions);
        publish("first");
        spec.setMaxMessagesPerTransaction(batch);
        interruptsNextCommit = true;
        deploy(3);
        int ofAnn = vpn.acknowledged().size();

        List.of("d", "e").forEach(this::publish);
        for (String customer : List.of("bob", "eve", "joe", "sue")) {
            sent.property("JMSXGroupID", customer);
            publish(customer);
        }
        IntStream.range(0, 5).forEach(i -> poll());

        assertThat(vpn.acknowledged()).hasSize(ofAnn + 4);
        assertThat(condition()).isEqualTo(EndpointCondition.COMMIT_UNFINISHED);

        log.clear();
        poll();
        assertThat(vpn.acknowledged()).hasSize(10);
        assertThat(vpn.acknowledged().subList(ofAnn + 4, 10)).isSorted();
        assertThat(condition()).isEqualTo(EndpointCondition.OK);
    }

    @Test
    void aGroupStillWaitsAloneAfterItsBeanHasReconnected() throws Exception {
        useGroup(true, 0);
        interruptsNextCommit = true;
        InboundDelivery inbound = deploy(3);

        ((EndpointActivation) inbound.activations().get(0)).reconnect();
        sent.property("JMSXGroupID", "bob");
        publish("bob");
        IntStream.range(0, 5).forEach(i -> poll());
        assertThat(vpn.acknowledged()).hasSize(2);

        log.clear();
        poll();
        assertThat(vpn.acknowledged()).hasSize(4);
    }

    @Test
    void aGroupWaitsForAnEarlierCommitEvenInABatchThatBeganWithoutAGroup() throws Exception {
        useGroup(true, 0);
        vpn.put("q", "no group");
        log.add(new Unfinished("earlier", Broker.DEFAULT_VPN, "Shop", "q"));
        spec.setMaxMessagesPerTransaction("5");

        deploy(4);
        assertThat(vpn.acknowledged()).hasSize(1);

        log.clear();
        poll();
        assertThat(vpn.acknowledged()).hasSize(4).isSorted();
    }

    @Test
    void aGroupWaitsWhileTheDatabaseCommitsAfterTheBroker() throws Exception {
        useGroup(true, 0);
        AtomicInteger row = new AtomicInteger();
        bean = message -> {
            int read = row.get();
            TestTransactions.server().register(new Synchronization() {
                @Override
                public void beforeCompletion() {}

                @Override
                public void afterCompletion(int status) {
                    if (read == 0) {
                        CompletableFuture.runAsync(executor::runAll).join();
                    }
                    row.set(read + 1);
                }
            });
        };

        deploy(2);

        assertThat(row).hasValue(3);
    }

    private void useGroup(boolean groupOrder, int partitions) {
        vpn.createQueue("q").set("accessType", "non-exclusive");
        vpn.createQueue("q").set("groupOrderEnabled", groupOrder);
        vpn.createQueue("q").set("partitionCount", partitions);
        sent.property("JMSXGroupID", "ann");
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

    private void publish(String text) {
        vpn.spi().commit(WorkUnit.publishing(sent.text(text).build())).orThrow();
    }

    private InboundDelivery deploy(int sessions) throws Exception {
        BranchRegistry.of(broker.spi()).setDecisionsIfAbsent(new ScriptedLog(log, this::interruptIfDue));
        vpn.createQueue("q");
        List.of("a", "b", "c").forEach(this::publish);

        spec.setDestination("q");
        spec.setMaxSession(String.valueOf(sessions));
        EngineAccess access = new EngineAccess(executor, () -> broker::spi);
        access.open();
        InboundDelivery inbound = new InboundDelivery(
                new AdapterEnvironment(access, executor, TestTransactions.server(), InstantSource.system()), name -> {
                    throw new NameNotFoundException(name);
                });
        inbound.activate(new TestContainer(TestTransactions.manager(), bean), spec);
        executor.runAll();
        poll();
        return inbound;
    }

    private void poll() {
        executor.elapseDelays();
        executor.runAll();
    }

    private void interruptIfDue(Branch branch) {
        if (interruptsNextCommit) {
            interruptsNextCommit = false;
            branch.markCommitUnfinished("own");
            log.add(new Unfinished("own", Broker.DEFAULT_VPN, "Shop", "q"));
        }
    }
}
