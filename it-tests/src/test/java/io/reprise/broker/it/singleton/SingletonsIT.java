package io.reprise.broker.it.singleton;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Redelivery;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.Routing;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** An application in another deployment injects each singleton and drives its feature. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
class SingletonsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Caller APPLICATION = Caller.application(Broker.DEFAULT_VPN);
    private static final Caller MANAGEMENT = Caller.management(Broker.DEFAULT_VPN);
    private static final ReplayRequest EVERYTHING = ReplayRequest.from(new ReplayStart.Beginning());

    @EJB(lookup = Routing.JNDI_NAME)
    private Routing routing;

    @EJB(lookup = Replay.JNDI_NAME)
    private Replay replay;

    @EJB(lookup = Redelivery.JNDI_NAME)
    private Redelivery redelivery;

    @EJB(lookup = RoutingSpi.JNDI_NAME)
    private RoutingSpi routingSpi;

    @EJB(lookup = RedeliverySpi.JNDI_NAME)
    private RedeliverySpi redeliverySpi;

    @Resource(lookup = "java:jboss/UserTransaction")
    private UserTransaction transaction;

    @Deployment
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "singletons.war")
                .addPackages(true, "org.assertj")
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
                .setManifest(new StringAsset("Dependencies: deployment.broker-ear.ear\n"));
    }

    @Test
    void routingDeliversToADurableSubscriptionUntilItIsDeleted() throws Exception {
        routing.subscribe(
                APPLICATION, new DurableSubscription("prices", TopicFilter.of("prices/>"), "", Sharing.UNSHARED, true));

        publish("news/ibm");
        long price = publish("prices/ibm");

        assertThat(consume(TOPIC_ENDPOINT, "prices").msgId()).isEqualTo(price);
        routing.unsubscribe(APPLICATION, "prices");
        assertThat(routing.endpoints(APPLICATION).endpoint(TOPIC_ENDPOINT, "prices"))
                .isEmpty();
    }

    @Test
    void replayFeedsAnAcknowledgedMessageAgain() throws Exception {
        replay.logs(MANAGEMENT)
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS
                                .with(ReplayLogAttributes.MAX_SPOOL_USAGE, 1L)
                                .with(ReplayLogAttributes.INGRESS_ENABLED, true)
                                .with(ReplayLogAttributes.EGRESS_ENABLED, true));
        createQueue("audit", Map.of());
        long msgId = publish("audit");
        consume(QUEUE, "audit");

        replay.start(APPLICATION, QUEUE, "audit", EVERYTHING);

        assertThat(consume(QUEUE, "audit").msgId()).isEqualTo(msgId);
    }

    @Test
    void redeliveryDeadLettersAtTheLimitAndRetries() throws Exception {
        createQueue("failed", Map.of());
        createQueue("orders", Map.of("maxRedelivery", 2, "deadMsgQueue", "failed"));
        publish("orders");

        try (ConsumerFlow flow = redeliverySpi.bindFlow(APPLICATION, new BindRequest(QUEUE, "orders", "failing"))) {
            ConsumerSession session = flow.openSession();
            for (int attempt = 1; attempt <= 2; attempt++) {
                Delivery delivery = next(session);
                assertThat(delivery.deliveryCount()).isEqualTo(attempt);
                routingSpi.connect(APPLICATION).fail(delivery).await().orThrow();
            }
        }

        assertThat(redelivery.messages(APPLICATION, QUEUE, "failed").count()).isOne();
        redelivery.messages(MANAGEMENT, QUEUE, "failed").retry("");
        assertThat(consume(QUEUE, "orders").deliveryCount()).isOne();
    }

    @Test
    void redeliveryExpiresMessagesInTheBackground() throws Exception {
        createQueue("expired", Map.of());
        createQueue("offers", Map.of("deadMsgQueue", "expired"));

        routing.connect(APPLICATION)
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.of("offers")).ttlMillis(1).build()))
                .orThrow();

        assertThat(consume(QUEUE, "expired").deadLetter().orElseThrow().reason())
                .isEqualTo(DeathReason.TTL);
    }

    @Test
    void accessRulesApplyAndARefusalLeavesTheTransactionActive() throws Exception {
        createQueue("private", Map.of());
        Caller stranger = Caller.client(Broker.DEFAULT_VPN, ClientIdentity.inServer("stranger"));

        transaction.begin();
        try {
            assertDenied(() -> routing.setSubscriptions(stranger, "private", Set.of()));
            assertDenied(() -> replay.start(stranger, QUEUE, "private", EVERYTHING));
            assertDenied(() -> redeliverySpi.bindFlow(stranger, new BindRequest(QUEUE, "private", "stranger")));
            assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
        } finally {
            transaction.rollback();
        }
    }

    private static void assertDenied(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.ACCESS_DENIED));
    }

    /** Creates a queue that subscribes to the topic of the same name. */
    private void createQueue(String name, Map<String, ?> settings) {
        routing.endpoints(APPLICATION)
                .createEndpoint(
                        QUEUE,
                        name,
                        EndpointSettings.clientCreated(QUEUE).with(settings),
                        List.of(TopicFilter.of(name)));
    }

    private long publish(String topic) {
        return routing.connect(APPLICATION)
                .commit(WorkUnit.publishing(Message.to(TopicName.of(topic)).build()))
                .orThrow()
                .firstMsgId();
    }

    private Delivery consume(EndpointKind kind, String name) throws Exception {
        try (ConsumerFlow flow = redeliverySpi.bindFlow(APPLICATION, new BindRequest(kind, name, "consumer"))) {
            Delivery delivery = next(flow.openSession());
            routing.connect(APPLICATION)
                    .commit(WorkUnit.acknowledging(delivery))
                    .orThrow();
            return delivery;
        }
    }

    private static Delivery next(ConsumerSession session) throws Exception {
        Delivery delivery = Objects.requireNonNull(session.take(TIMEOUT), "No message arrived");
        session.present(delivery);
        return delivery;
    }
}
