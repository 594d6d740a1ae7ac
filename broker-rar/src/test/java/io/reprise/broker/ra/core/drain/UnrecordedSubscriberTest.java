package io.reprise.broker.ra.core.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.Mode;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.Progress;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.State;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.InboundDelivery;
import io.reprise.broker.ra.inbound.RepriseActivationSpec;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move back of subscriptions whose subscribers last connected before the upgrade was finalized. */
@Tag("no-linked-rerun")
class UnrecordedSubscriberTest {
    private static final String NAME = "shop.audit";
    private static final String ANONYMOUS = "reprise.wire.anonymousUsername";

    private final InMemoryBroker broker = InMemoryBroker.startAt(FormatLevel.TWO);

    @RegisterExtension
    private final ObservedBroker observed = new ObservedBroker(broker);

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(observed);
    private final EngineAccess engine = new EngineAccess(executor, () -> observed::spi);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()), name -> {
                throw new NameNotFoundException(name);
            });
    private final RepriseActivationSpec bean = new RepriseActivationSpec();
    private final FakeArtemis artemis = new FakeArtemis();
    private final Drain drain = new Drain(broker.broker(), () -> List.of(artemis), true, InstantSource.system());

    @ParameterizedTest
    @ValueSource(strings = {"alice", ""})
    void aSubscriptionOfAUserOrAnAdministratorStays(String owner) {
        create(owner, "news");

        assertStays();
    }

    @Test
    void aSubscriptionThatAnAnonymousClientMayOwnStays() {
        create("default", "news");

        System.setProperty(ANONYMOUS, "default");
        try {
            assertStays();
        } finally {
            System.clearProperty(ANONYMOUS);
        }
    }

    @Test
    void aTopicThatKeptItsPrefixIsTheAddress() {
        create("alice", "jms.topic.news");
        publish("jms.topic.news");

        assertMovesBack("jms.topic.news", "", 1);
    }

    @Test
    void aSubscriptionFromArtemisReturnsToItsAddress() {
        artemis.create(NAME, "news", "");
        run(Mode.FORWARD, false);
        publish("news");

        assertMovesBack("news", "", 1);
    }

    @Test
    void theSubscriptionOfAnUndeployedBeanMoves() throws Exception {
        deploy();
        inbound.stopAll();
        publish("news");

        assertMovesBack("jms.topic.news", "", 1);
    }

    @Test
    void aDeployedBeanSuppliesItsAddressWhoeverOwnsTheSubscription() throws Exception {
        create("alice", "news");
        deploy();

        assertMovesBack("jms.topic.news", "", 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeployedBeanSuppliesItsSelector(boolean finalizedSince) throws Exception {
        bean.setMessageSelector("JMSPriority > 3\n");
        deploy();
        if (finalizedSince) {
            broker.finalizeUpgrade();
        }

        assertMovesBack("jms.topic.news", "JMSPriority > 3\n", 0);
    }

    @Test
    void theSubscriptionOfADeployedBeanWithABlankSelectorStays() throws Exception {
        bean.setMessageSelector("");
        deploy();

        assertThat(run(Mode.BACK, false).reason()).contains("blank selector");
    }

    private void assertStays() {
        publish("news");

        assertThat(run(Mode.BACK, true).reason()).contains("address is not known", "connect to Reprise once more");
        assertThat(run(Mode.BACK, false)).returns(State.LEFT, Progress::state).returns(1L, Progress::repriseMsgs);
        assertThat(artemis.queues()).isEmpty();
    }

    private void assertMovesBack(String address, String filter, long messages) {
        assertThat(run(Mode.BACK, false).state()).isEqualTo(State.DONE);
        assertThat(artemis.queues())
                .extracting(ArtemisQueue::address, ArtemisQueue::filter, ArtemisQueue::messages)
                .containsExactly(tuple(address, filter, messages));
    }

    private void create(String owner, String topic) {
        EndpointSettings settings = EndpointSettings.standard(EndpointKind.TOPIC_ENDPOINT)
                .with(EndpointAttributes.OWNER, owner)
                .with(EndpointAttributes.PERMISSION, Permission.CONSUME);
        broker.administration().createEndpoint(settings.kind(), NAME, settings, List.of(TopicFilter.of(topic)));
    }

    private void deploy() throws Exception {
        bean.setDestination("news");
        bean.setDestinationType("jakarta.jms.Topic");
        bean.setSubscriptionDurability("Durable");
        bean.setClientId("shop");
        bean.setSubscriptionName("audit");
        inbound.activate(new TestContainer(TestTransactions.manager(), message -> {}), bean);
        engine.open();
        executor.runAll();
    }

    private void publish(String topic) {
        broker.vpn()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.of(topic)).text("a").build()))
                .orThrow();
    }

    private Progress run(Mode mode, boolean dryRun) {
        return drain.step(new ArtemisDrain.Request(mode, Set.of(NAME), dryRun)).get(0);
    }
}
