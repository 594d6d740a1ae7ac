package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.ra.artemis.Rights.Right;
import io.reprise.broker.ra.artemis.SecuritySettings;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.jms.management.JMSManagementHelper;
import org.junit.jupiter.api.Test;

/** Tests the management address with Artemis's own helper. */
final class CoreManagementTest extends CoreFixture {
    private static final String JOBS = "jms.queue.jobs";
    private static final String ORDERS = "queue.jms.queue.orders";

    private static String invoke(JMSContext context, String resource, String operation, Object... parameters)
            throws Exception {
        Message request = context.createMessage();
        JMSManagementHelper.putOperationInvocation(request, resource, operation, parameters);
        return call(context, request);
    }

    private static String read(JMSContext context, String resource, String attribute) throws Exception {
        Message request = context.createMessage();
        JMSManagementHelper.putAttribute(request, resource, attribute);
        return call(context, request);
    }

    private static String call(JMSContext context, Message request) throws Exception {
        Queue replies = context.createTemporaryQueue();
        request.setJMSReplyTo(replies);
        context.createProducer().send(context.createQueue("activemq.management"), request);
        Message reply = context.createConsumer(replies).receive(WAIT_MILLIS);
        assertThat(reply.getJMSCorrelationID()).isEqualTo(request.getJMSMessageID());
        return (JMSManagementHelper.hasOperationSucceeded(reply) ? "" : "failed ")
                + Objects.toString(JMSManagementHelper.getResult(reply), "done");
    }

    private JMSContext manager() {
        securitySettings = new SecuritySettings(Map.of("#", Map.of("guest", EnumSet.allOf(Right.class))));
        return contextOf("guest");
    }

    /** It would own the queue that an application declares later. */
    @Test
    void aClientCannotClaimTheNameOfAQueue() throws Exception {
        JMSContext context = context();

        assertThat(invoke(context, "broker", "createQueue", JOBS, JOBS, true, "ANYCAST"))
                .startsWith("failed access-denied");
        assertThat(read(context, "queue." + JOBS, "messageCount")).startsWith("failed not-found");
        assertThat(invoke(context, "broker", "createQueue", "orders", "orders", true, "ANYCAST"))
                .contains("AMQ229019");
    }

    @Test
    void createsCountsPausesPurgesAndDestroysAQueue() throws Exception {
        JMSContext context = manager();
        String jobs = "queue." + JOBS;
        assertThat(invoke(context, "broker", "createQueue", JOBS, JOBS, "n > 0", true, "ANYCAST"))
                .isEqualTo("done");
        assertThat(invoke(context, "broker", "createQueue", JOBS, JOBS, true, "ANYCAST"))
                .contains("failed", "AMQ229019");
        Queue queue = context.createQueue("jobs");
        JMSConsumer consumer = context.createConsumer(queue);

        invoke(context, jobs, "pause");
        IntStream.range(0, 5)
                .forEach(n -> context.createProducer().setProperty("n", n).send(queue, "old"));
        assertThat(consumer.receiveNoWait()).isNull();
        assertThat(invoke(context, jobs, "isPaused")).isEqualTo("true");
        assertThat(read(context, jobs, "messageCount")).isEqualTo("4");
        assertThat(read(context, jobs, "ConsumerCount")).isEqualTo("1");
        assertThat(invoke(context, jobs, "countMessages", "n > 2")).isEqualTo("2");
        assertThat(invoke(context, jobs, "removeMessages", "n = 1")).isEqualTo("1");
        assertThat(invoke(context, jobs, "removeAllMessages")).isEqualTo("3");

        context.createProducer().setProperty("n", 1).send(queue, "new");
        invoke(context, jobs, "resume");
        assertThat(text(consumer)).isEqualTo("new");

        assertThat(invoke(context, "broker", "destroyQueue", JOBS)).contains("has consumers");
        consumer.close();
        assertThat(invoke(context, "broker", "destroyQueue", JOBS, true, true)).isEqualTo("done");
        assertThat(read(context, jobs, "messageCount")).startsWith("failed not-found");
    }

    @Test
    void countsTheMessagesThatWaitForADrain() throws Exception {
        JMSContext context = manager();
        put("listed");
        broker.broker().routing().transfers("default").hold(new EndpointKey(EndpointKind.QUEUE, "orders"));
        put("a", "b", "c");

        assertThat(read(context, ORDERS, "messageCount")).isEqualTo("4");
        assertThat(invoke(context, ORDERS, "countMessages")).isEqualTo("4");
        assertThat(coreSession(context)
                        .queueQuery(SimpleString.of("jms.queue.orders"))
                        .getMessageCount())
                .isEqualTo(4);
        assertThat(invoke(context, ORDERS, "removeAllMessages")).isEqualTo("4");
    }

    @Test
    void aConsumerAttachesToAPausedQueueAndWaitsForTheResume() throws Exception {
        JMSContext context = manager();
        invoke(context, "broker", "createQueue", JOBS, JOBS, true, "ANYCAST");
        Queue queue = context.createQueue("jobs");
        invoke(context, "queue." + JOBS, "pause");
        context.createProducer().send(queue, "a");

        JMSConsumer consumer = context.createConsumer(queue);
        assertThat(consumer.receiveNoWait()).isNull();

        invoke(context, "queue." + JOBS, "resume");
        assertThat(text(consumer)).isEqualTo("a");
    }

    @Test
    void aResumeDoesNotEnableADisabledQueue() throws Exception {
        JMSContext context = manager();
        createQueue("jobs", Map.of("owner", "guest", "egressEnabled", false));

        assertThat(invoke(context, "queue.jobs", "pause")).isEqualTo("done");
        assertThat(invoke(context, "queue.jobs", "resume")).startsWith("failed egress-disabled");
    }

    @Test
    void refusesAQueueThatIsNotDurable() throws Exception {
        JMSContext context = manager();
        String json = QueueConfiguration.of(JOBS).setDurable(false).toJSON();

        assertThat(List.of(
                        invoke(context, "broker", "createQueue", JOBS, JOBS, false),
                        invoke(context, "broker", "createQueue", JOBS, JOBS, false, "ANYCAST"),
                        invoke(context, "broker", "createQueue", JOBS, JOBS, "n > 0", false, "ANYCAST"),
                        invoke(context, "broker", "createQueue", json)))
                .allSatisfy(reply -> assertThat(reply).contains("failed not-supported", "durable=false"));
        assertThat(read(context, "queue." + JOBS, "messageCount")).startsWith("failed not-found");
    }

    @Test
    void createsAQueueFromAConfigurationUnlessItHasUnsupportedAttributes() throws Exception {
        JMSContext context = manager();
        QueueConfiguration jobs = QueueConfiguration.of("jobs").setRoutingType(RoutingType.ANYCAST);

        assertThat(invoke(context, "broker", "createQueue", jobs.toJSON())).isEqualTo(jobs.toJSON());
        assertThat(invoke(context, "broker", "createQueue", jobs.toJSON(), true))
                .isEqualTo(jobs.toJSON());
        assertThat(read(context, "queue.jobs", "messageCount")).isEqualTo("0");
        assertThat(invoke(context, "broker", "createQueue", jobs.setRingSize(3L).toJSON()))
                .contains("failed", "ring-size");
    }

    @Test
    void aClientHasOnlyItsPermissionsOnAQueue() throws Exception {
        JMSContext context = context();
        createQueue("private", Map.of("permission", "no-access"));

        for (String operation : List.of("countMessages", "isPaused", "pause", "removeAllMessages")) {
            assertThat(invoke(context, "queue.private", operation))
                    .as(operation)
                    .startsWith("failed access-denied");
        }
        assertThat(invoke(context, ORDERS, "pause")).startsWith("failed access-denied");
        assertThat(invoke(context, "broker", "destroyQueue", "orders")).startsWith("failed access-denied");
    }

    @Test
    void aGuestNeedsTheRightToManage() throws Exception {
        put("a");
        securitySettings =
                new SecuritySettings(Map.of("#", Map.of("guest", EnumSet.complementOf(EnumSet.of(Right.MANAGE)))));
        assertThatThrownBy(() -> invoke(contextOf("guest"), ORDERS, "removeAllMessages"))
                .hasMessageContaining("the right 'manage'");

        securitySettings = new SecuritySettings(Map.of("#", Map.of("guest", EnumSet.allOf(Right.class))));
        assertThat(invoke(contextOf("guest"), ORDERS, "countMessages")).isEqualTo("1");
        assertThat(invoke(contextOf("guest"), ORDERS, "pause"))
                .as("not a declared queue")
                .startsWith("failed access-denied");
    }

    @Test
    void aRequestThatIsNotUnderstoodChangesNothing() throws Exception {
        put("a");
        JMSContext context = context();

        assertThat(invoke(context, ORDERS, "removeMessages", Map.of("n", 1))).startsWith("failed invalid-parameter");
        assertThat(invoke(context, ORDERS, "removeMessages", "n =")).startsWith("failed invalid-selector");
        assertThat(invoke(context, ORDERS, "moveMessages", "", JOBS)).startsWith("failed not-supported");
        assertThat(invoke(context, "broker", "createQueue", "news", "copy", "MULTICAST"))
                .startsWith("failed not-supported");
        assertThat(read(context, ORDERS, "removeAllMessages")).startsWith("failed not-supported");
        assertThat(call(context, context.createTextMessage("hello"))).contains("_AMQ_ResourceName");
        assertThatThrownBy(() -> invoke(context, ORDERS, "removeMessages", " ".repeat(200_000)))
                .hasMessageContaining("management request");
        assertThat(statistics("orders").spooledMsgCount()).isOne();
    }
}
