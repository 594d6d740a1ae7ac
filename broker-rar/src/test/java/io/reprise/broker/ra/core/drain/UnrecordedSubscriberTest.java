package io.reprise.broker.ra.core.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.Mode;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.Progress;
import io.reprise.broker.model.spi.transfer.ArtemisDrain.State;
import io.reprise.broker.model.spi.transfer.SubscriberText;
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
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.JMSContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A move back of subscriptions whose subscriber's text is not recorded, as in a database of release 1.0. */
@Tag("no-linked-rerun")
class UnrecordedSubscriberTest {
    private static final String NAME = "shop.audit";
    private static final String[] UNKNOWN = {"is not known", "connect to Reprise once more"};

    private final InMemoryBroker broker = InMemoryBroker.start();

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
    @CsvSource({"alice, news", "'', news", "default, news", "alice, jms.topic.news"})
    void aSubscriptionStaysWhateverItsOwnerAndTopic(String owner, String topic) {
        create(owner, topic);
        publish(topic);

        assertStays(UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"news", "jms.topic.news"})
    void aSubscriptionFromArtemisStaysOnceASubscriberHasUsedIt(String address) throws Exception {
        adopt(address);
        useAndUndeploy();
        forgetText();
        publish("news");

        assertStays(UNKNOWN);
    }

    @Test
    void anEmptySubscriptionThatArtemisHasNeedsNoMove() throws Exception {
        adopt("news");
        useAndUndeploy();
        forgetText();

        assertMovesBack("news", "", 0);
    }

    @Test
    void aSubscriptionInTheServerStaysIfArtemisSpellsItsAddressDifferently() throws Exception {
        adopt("news");
        useAndUndeploy();
        publish("news");

        assertStays("'news'", "'jms.topic.news'", "consume the messages");
    }

    @Test
    void anUnusedSubscriptionFromArtemisReturnsToItsAddress() {
        adopt("news");
        publish("news");

        assertMovesBack("news", "", 1);
    }

    @Test
    void aSubscriptionThatStayedMovesAfterTheAdvisedSteps() {
        subscribe();
        forgetText();
        publish("news");
        assertStays(UNKNOWN);

        drain.step(new ArtemisDrain.Request(Mode.FORWARD, Set.of(), false));
        subscribe();

        assertMovesBack("jms.topic.news", "", 1);
    }

    @Test
    void aDeployedBeanSuppliesItsAddressWhoeverOwnsTheSubscription() throws Exception {
        create("alice", "news");
        deploy();
        forgetText();

        assertMovesBack("jms.topic.news", "", 0);
    }

    @Test
    void aDeployedBeanSuppliesItsSelector() throws Exception {
        bean.setMessageSelector("JMSPriority > 3\n");
        deploy();
        forgetText();

        assertMovesBack("jms.topic.news", "JMSPriority > 3\n", 0);
    }

    @Test
    void theSubscriptionOfADeployedBeanWithABlankSelectorStays() throws Exception {
        bean.setMessageSelector("");
        deploy();
        forgetText();

        assertThat(run(Mode.BACK, false).reason()).contains("blank selector");
    }

    private void assertStays(String... reason) {
        List<ArtemisQueue> before = artemis.queues();

        assertThat(run(Mode.BACK, true).reason()).contains(reason);
        assertThat(run(Mode.BACK, false)).returns(State.LEFT, Progress::state).returns(1L, Progress::repriseMsgs);
        assertThat(artemis.queues()).isEqualTo(before);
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

    private void adopt(String address) {
        artemis.create(NAME, address, "");
        run(Mode.FORWARD, false);
    }

    private void subscribe() {
        try (JMSContext context = new RepriseConnectionFactory(
                        broker::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool())
                .createContext()) {
            context.setClientID("shop");
            context.setAutoStart(false);
            context.createDurableConsumer(context.createTopic("news"), "audit");
        }
    }

    /** A text that is too long to store removes the recorded one. */
    private void forgetText() {
        String selector = broker.administration()
                .endpoint(EndpointKind.TOPIC_ENDPOINT, NAME)
                .orElseThrow()
                .settings()
                .selector();
        broker.broker()
                .routing()
                .transfers("default")
                .noteSubscriber(NAME, TopicFilter.of("news"), selector, SubscriberText.ofClient(" ".repeat(9_000), ""));
    }

    private void useAndUndeploy() throws Exception {
        deploy();
        inbound.stopAll();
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
