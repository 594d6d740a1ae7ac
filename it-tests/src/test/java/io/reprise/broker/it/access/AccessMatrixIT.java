package io.reprise.broker.it.access;

import static io.reprise.broker.it.access.AccessProtocol.AMQP;
import static io.reprise.broker.it.access.AccessProtocol.CORE;
import static io.reprise.broker.it.access.AccessProtocol.HTTP;
import static io.reprise.broker.it.access.AccessProtocol.IN_SERVER;
import static io.reprise.broker.it.access.AccessProtocol.MQTT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.wire.HiveClient;
import io.reprise.broker.it.wire.Listeners;
import jakarta.jms.JMSContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests each right on each protocol, for each operation that sends or reads a message, before and after the right is
 * revoked.
 */
@Tag("system")
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class AccessMatrixIT {
    private static final RepriseClient admin = SharedBroker.client();

    private static final List<Row> TABLE = List.of(
            new Row(AccessOperation.PUBLISH, Right.PUBLISH, List.of(IN_SERVER, AMQP, CORE, MQTT, HTTP)),
            new Row(AccessOperation.SEND_TO_QUEUE, Right.PUBLISH, List.of(IN_SERVER, AMQP, CORE, HTTP)),
            new Row(AccessOperation.CONSUME, Right.PERMISSION, List.of(IN_SERVER, AMQP, CORE, HTTP)),
            new Row(AccessOperation.BROWSE, Right.PERMISSION, List.of(IN_SERVER, AMQP, CORE)),
            new Row(AccessOperation.DEAD_LETTERS, Right.PERMISSION, List.of(IN_SERVER, AMQP, CORE, HTTP)),
            new Row(AccessOperation.REPLAY_QUEUE, Right.PERMISSION, List.of(IN_SERVER, AMQP, CORE, HTTP)),
            new Row(AccessOperation.SUBSCRIBE, Right.SUBSCRIBE, List.of(IN_SERVER, AMQP, CORE, MQTT, HTTP)),
            new Row(AccessOperation.SNAPSHOT, Right.SUBSCRIBE, List.of(IN_SERVER, AMQP, CORE, MQTT, HTTP)),
            new Row(AccessOperation.HISTORY, Right.SUBSCRIBE, List.of(IN_SERVER, AMQP, CORE, HTTP)),
            new Row(AccessOperation.RESUME_SUBSCRIPTION, Right.SUBSCRIBE, List.of(IN_SERVER, AMQP, CORE, MQTT, HTTP)),
            new Row(AccessOperation.REPLAY_SUBSCRIPTION, Right.SUBSCRIBE, List.of(MQTT, HTTP)));

    enum Right {
        CONNECT,
        PUBLISH,
        SUBSCRIBE,
        PERMISSION
    }

    /** An operation, the right that it needs in addition to {@link Right#CONNECT}, and the protocols that offer it. */
    private record Row(AccessOperation operation, Right requiredRight, List<AccessProtocol> protocols) {}

    private record Cell(Row row, AccessProtocol protocol, String name) {}

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "ways.war").addClasses(JmsAccessProbe.class, AccessOperation.class);
    }

    @BeforeAll
    static void createProfile() {
        admin.createReplayLog("matrix", Map.of("maxSpoolUsage", 10));
        admin.configure("POST", "aclProfiles", Map.of("aclProfileName", "matrix"));
        admin.configure(
                "POST",
                "clientUsernames",
                Map.of("clientUsername", "client", "aclProfileName", "matrix", "enabled", true));
    }

    @BeforeEach
    void allowEverything() {
        admin.configure(
                "PATCH",
                "aclProfiles/matrix",
                Map.of(
                        "clientConnectDefaultAction",
                        "allow",
                        "publishTopicDefaultAction",
                        "allow",
                        "subscribeTopicDefaultAction",
                        "allow"));
    }

    @ParameterizedTest
    @EnumSource
    void revokingARightDeniesExactlyTheOperationsThatNeedIt(Right right) throws Exception {
        List<Cell> before = prepare("before." + right);
        List<Cell> after = prepare("after." + right);
        assertResults(before, row -> false);

        revoke(right, after);

        assertResults(after, row -> right == Right.CONNECT || right == row.requiredRight());
    }

    /** MQTT cannot name these topics, and the HTTP paths for subjects reject them as invalid for every user. */
    @ParameterizedTest
    @ValueSource(strings = {"#P2P/>", "#P2P/QUE/orders", "#P2P/*/ord*"})
    void noProfileAllowsReservedTopics(String filter) throws Exception {
        for (AccessOperation operation :
                List.of(AccessOperation.SUBSCRIBE, AccessOperation.SNAPSHOT, AccessOperation.HISTORY)) {
            assertThat(List.of(
                            IN_SERVER.attempt(operation, filter),
                            AMQP.attempt(operation, filter),
                            CORE.attempt(operation, filter)))
                    .as(operation.name())
                    .containsOnly(AccessOperation.DENIED);
        }
    }

    @Test
    void aNonexistentTemporaryTopicIsNotFound() {
        assertThat(Api.as("client")
                        .post("rest/v1/default/TOPIC/%23P2P/TOP/invented", "x")
                        .problem())
                .isEqualTo("404 not-found");
    }

    private static void assertResults(List<Cell> cells, Predicate<Row> denied) throws Exception {
        Map<String, String> actual = new TreeMap<>();
        Map<String, String> expected = new TreeMap<>();
        for (Cell cell : cells) {
            actual.put(cell.name(), cell.protocol().attempt(cell.row().operation(), cell.name()));
            expected.put(cell.name(), denied.test(cell.row()) ? AccessOperation.DENIED : AccessOperation.REACHED);
        }
        assertThat(actual.entrySet()).containsExactlyInAnyOrderElementsOf(expected.entrySet());
    }

    private static void revoke(Right right, List<Cell> cells) {
        switch (right) {
            case CONNECT -> disallow("clientConnectDefaultAction");
            case PUBLISH -> disallow("publishTopicDefaultAction");
            case SUBSCRIBE -> disallow("subscribeTopicDefaultAction");
            case PERMISSION ->
                cells.stream()
                        .filter(cell -> cell.row().requiredRight() == Right.PERMISSION)
                        .forEach(cell -> admin.changeQueue(cell.name(), Map.of("permission", "no-access")));
        }
    }

    private static void disallow(String action) {
        admin.configure("PATCH", "aclProfiles/matrix", Map.of(action, "disallow"));
    }

    private static List<Cell> prepare(String prefix) {
        List<Cell> cells = new ArrayList<>();
        for (Row row : TABLE) {
            for (AccessProtocol protocol : row.protocols()) {
                String name = prefix + "." + row.operation() + "." + protocol;
                prepare(row.operation(), protocol, name);
                cells.add(new Cell(row, protocol, name));
            }
        }
        return cells;
    }

    /** Stores one message in a place that no other operation uses, for this operation to read. */
    private static void prepare(AccessOperation operation, AccessProtocol protocol, String name) {
        switch (operation) {
            case PUBLISH, SUBSCRIBE -> {}
            case SEND_TO_QUEUE, CONSUME, BROWSE -> {
                createQueue(name);
                admin.sendToQueue(name, AccessOperation.REACHED);
            }
            case DEAD_LETTERS -> {
                createQueue(name);
                admin.createQueue(name + ".source", Map.of("deadMsgQueue", name));
                admin.sendToQueue(name + ".source", AccessOperation.REACHED);
                Api.as("admin")
                        .json("PUT", "SEMP/v2/action/msgVpns/default/queues/" + name + ".source/deadLetterMsgs", "{}");
            }
            case REPLAY_QUEUE -> {
                admin.publish(name, AccessOperation.REACHED);
                createQueue(name);
                admin.subscribe(name, name);
            }
            case SNAPSHOT -> Api.as("admin").post("rest/produce?subject=" + name, AccessOperation.REACHED);
            case HISTORY -> admin.publish(name, AccessOperation.REACHED);
            case RESUME_SUBSCRIPTION -> {
                createSubscription(protocol, name);
                admin.publish(name, AccessOperation.REACHED);
            }
            case REPLAY_SUBSCRIPTION -> {
                admin.publish(name, AccessOperation.REACHED);
                createSubscription(protocol, name);
            }
        }
    }

    private static void createQueue(String name) {
        admin.createQueue(name, Map.of("permission", "consume", "accessType", "exclusive"));
    }

    private static void createSubscription(AccessProtocol protocol, String name) {
        if (protocol == MQTT) {
            try (HiveClient client = HiveClient.connect(name)) {
                client.subscribe(name);
            }
        } else if (protocol == HTTP) {
            admin.configure(
                    "POST",
                    "topicEndpoints",
                    Map.of(
                            "topicEndpointName",
                            name,
                            "owner",
                            "client",
                            "ingressEnabled",
                            true,
                            "egressEnabled",
                            true));
            admin.configure("POST", "topicEndpoints/" + name + "/subscriptions", Map.of("subscriptionTopic", name));
        } else {
            try (JMSContext context = new JmsConnectionFactory(Listeners.uri("amqp"))
                    .createContext("client", SuiteUsers.password("client"))) {
                context.createSharedDurableConsumer(context.createTopic(name), name)
                        .close();
            }
        }
    }
}
