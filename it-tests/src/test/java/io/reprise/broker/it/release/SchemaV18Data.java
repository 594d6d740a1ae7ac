package io.reprise.broker.it.release;

import static io.reprise.broker.it.release.SampleData.DEFAULTS;
import static io.reprise.broker.it.release.SampleData.message;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The part of {@link SampleData} that needs schemas V13 to V18. {@link SchemaV18Checks} checks it. */
record SchemaV18Data(SampleData data) {
    /** Its qualifier exceeds XA's 64 bytes, like that of a remote client with a long user name. */
    static final BranchId LONG_BRANCH =
            new BranchId(7, new byte[] {8}, "user".repeat(50).getBytes(StandardCharsets.UTF_8));

    /** Fills two chunks of an upload and begins a third. */
    static final String STREAMED_TEXT = "0123456789a".repeat(200_000);

    static final DeliveryFailure FAILURE = new DeliveryFailure(
            "shop.Offline",
            "no ledger",
            "shop.Billing.onMessage(Billing.java:7)",
            List.of(new DeliveryFailure.Cause("java.io.IOException", "closed", "")),
            0,
            "");

    static MessageBuilder withDuplicateId(String id, String text) {
        return message("unique/1", text).property("JMS_Reprise_DuplicateId", id);
    }

    static MessageBuilder quote(String symbol, String text) {
        return message("quotes/1", text).property("symbol", symbol);
    }

    /** Requires the replay log. */
    void write() throws IOException {
        groups();
        lastValues();
        duplicateIds();
        scheduledMessages();
        streamedBody();
        divert();
        selectiveReplay();
        deadLetterWithHistory();
        data.createQueue("shared", DEFAULTS);
        data.publish(message("shared/1", "request"));
    }

    private void groups() {
        data.createQueue("groups", DEFAULTS.with(Map.of("groupOrderEnabled", true, "accessType", "non-exclusive")));
        for (String text : List.of("a1", "a2", "b1")) {
            data.publish(message("groups/1", text).property("JMSXGroupID", text.substring(0, 1)));
        }
    }

    private void lastValues() {
        data.createQueue("quotes", DEFAULTS.with(EndpointAttributes.LAST_VALUE_KEY, "symbol"));
        data.publish(quote("b", "b1"));
        data.publish(quote("a", "a1"));
        data.publish(quote("b", "b2"));
    }

    private void duplicateIds() {
        data.createQueue("unique", DEFAULTS);
        data.publish(withDuplicateId("consumed", "consumed"));
        data.receive("unique", 1, delivery -> data.vpn.commit(WorkUnit.acknowledging(delivery)));
        Message prepared = withDuplicateId("prepared", "prepared").build();
        data.vpn.prepare(LONG_BRANCH, WorkUnit.publishing(prepared)).orThrow();
    }

    private void scheduledMessages() {
        data.createQueue("scheduled", DEFAULTS);
        for (String text : List.of("withdrawn", "reminder")) {
            data.publish(message("scheduled/1", text)
                    .deliveryTimeMillis(SampleData.DELIVERY_TIME_MILLIS)
                    .property("JMS_Reprise_ScheduleKey", "invoice"));
        }
    }

    private void streamedBody() throws IOException {
        data.createQueue("streamed", DEFAULTS);
        Message headers =
                Message.to(TopicName.queueTopic("streamed")).bytes(new byte[0]).build();
        Message uploaded = BodyUpload.read(
                data.vpn, headers, new ByteArrayInputStream(STREAMED_TEXT.getBytes(StandardCharsets.UTF_8)));
        data.vpn.commit(WorkUnit.publishing(uploaded)).orThrow();
    }

    private void divert() {
        data.createQueue("diverted", DEFAULTS);
        data.createDivert("divert", "source", "diverted/1");
    }

    /** Stays in the middle of the log, because the selector matches more messages than a replay copies ahead. */
    private void selectiveReplay() {
        data.publish(message("unselected", "unselected").priority(0));
        data.administration.createEndpoint(
                QUEUE,
                "selective",
                DEFAULTS.with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 100L),
                List.of(TopicFilter.of("replay/>"), TopicFilter.of("unselected")));
        data.publish(message("unselected", "kept").priority(0));
        data.replay()
                .start(
                        data.caller,
                        QUEUE,
                        "selective",
                        new ReplayRequest(
                                new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, "JMSPriority > 0", true));
        data.receive("selective", SampleData.REPLAYED, delivery -> data.vpn.commit(WorkUnit.acknowledging(delivery)));
    }

    private void deadLetterWithHistory() {
        VpnView view = data.administration.vpn();
        data.administration.changeVpn(view.settings().with(VpnAttributes.MAX_MSG_HISTORY_USAGE, 10L), view.version());
        data.createQueue("failures", DEFAULTS);
        data.createQueue("failing", DEFAULTS.with(Map.of("maxRedelivery", 2, "deadMsgQueue", "failures")));
        data.publish(message("failing/1", "refund").correlationId("refund-1"));
        data.receive("failing", 2, delivery -> {
            delivery.recordFailure(FAILURE);
            return data.vpn.fail(delivery).await();
        });
    }

    /** Begins a shared transaction that answers a request. */
    SlotLease leaseSlot() {
        try (ConsumerFlow flow = data.bind("shared")) {
            Delivery request = SampleData.next(flow.openSession());
            return data.vpn.leaseSlot(WorkUnit.acknowledging(request)
                    .publish(message("shared/2", "reply").build()));
        }
    }

    /** Call this after the broker has stopped, so that the transaction's work is only in its slot. */
    static void commit(SlotLease lease, Connection connection) throws SQLException {
        try (PreparedStatement call = connection.prepareStatement(lease.statement())) {
            int index = 1;
            for (Object argument : lease.arguments()) {
                call.setObject(index++, argument);
            }
            if (call.executeUpdate() == 0) {
                throw new SQLException("The broker fenced the slot before it stopped");
            }
        }
    }
}
