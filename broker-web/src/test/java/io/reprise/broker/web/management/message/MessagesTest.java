package io.reprise.broker.web.management.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.Call;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessagesTest {
    private static final String VPN = "msgVpns/default";
    private static final String DMQ = "#DEAD_MSG_QUEUE";
    private static final String DMQ_PATH = "queues/%23DEAD_MSG_QUEUE";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final TestEngine engine = server.engine();

    @BeforeEach
    void createQueueWithMessages() {
        engine.createEndpoint(EndpointKind.QUEUE, "q", ">");
        engine.createEndpoint(EndpointKind.TOPIC_ENDPOINT, "q", ">");
        engine.changeEndpoint(EndpointKind.TOPIC_ENDPOINT, "q", Map.of("deliveryDelay", 600));
        engine.publish(IntStream.rangeClosed(1, 23)
                .mapToObj(i ->
                        Message.to(TopicName.of("t" + i)).property("size", i).build())
                .toArray(Message[]::new));
    }

    private List<MessageView> queue(String name) {
        return server.vpn().messages(EndpointKind.QUEUE, name).after(0, 100);
    }

    private List<MessageView> topicEndpoint() {
        return server.vpn().messages(EndpointKind.TOPIC_ENDPOINT, "q").after(0, 100);
    }

    private TestResponse putAction(String path, String json) {
        return server.as("operator").json("PUT", "SEMP/v2/action/" + VPN + "/" + path, json);
    }

    @Test
    void showsAMessageWithTimesInSeconds() {
        // Every field gets a different value, so that a swapped field shows.
        Optional<DeadLetter> deadLetter = Optional.of(new DeadLetter(DeathReason.TTL, "home", 4_000, 3));
        MessageView view = new MessageView(
                3,
                new ReplicationGroupMsgId(1, 3),
                "t3",
                10,
                4,
                5_999,
                7_001,
                2,
                MessageState.DELAYED,
                9_999,
                "",
                deadLetter,
                Optional.empty(),
                Optional.empty(),
                "0123456789ab",
                Optional.of(EndpointKind.TOPIC_ENDPOINT));
        server.spy()
                .intercept(
                        EndpointMessages.class,
                        "message",
                        call -> call.argument(Long.class) == 3 ? Optional.of(view) : call.proceed());
        TestResponse answer = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/queues/q/msgs/3");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().toString())
                .isEqualTo("{\"msgVpnName\":\"default\",\"queueName\":\"q\",\"msgId\":3,"
                        + "\"replicationGroupMsgId\":\"rmid1:00000-00000000001-00000000-00000003\","
                        + "\"topic\":\"t3\",\"size\":10,\"priority\":4,\"spooledTime\":5,\"expiryTime\":8,"
                        + "\"deliveryCount\":2,\"redelivered\":true,\"state\":\"delayed\",\"delayedUntil\":10,"
                        + "\"heldReason\":\"\",\"deathReason\":\"ttl\",\"deathEndpointName\":\"home\","
                        + "\"deathEndpointType\":\"topicEndpoint\","
                        + "\"deathTime\":4,\"deathCount\":3,\"deadLetterGroupId\":\"0123456789ab"
                        + "\",\"pendingAction\":\"\",\"twinMsgId\":0}");
    }

    @Test
    void pagesThroughMessagesInIdOrder() {
        List<String> seen = new ArrayList<>();
        String query = "count=10&select=msgId,topic";
        while (!query.isEmpty()) {
            TestResponse page = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/queues/q/msgs?" + query);
            assertThat(page.status()).as(page.text()).isEqualTo(200);
            assertThat(page.meta().getInt("count")).isEqualTo(23);
            seen.addAll(page.column("topic"));
            query = page.nextPage();
        }

        assertThat(seen)
                .hasSize(23)
                .startsWith("t1", "t2")
                .endsWith("t22", "t23")
                .doesNotHaveDuplicates();
    }

    @Test
    void filtersMessagesByAttribute() {
        TestResponse matching =
                server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/queues/q/msgs?where=topic==t1*,msgId%3E15");
        TestResponse none = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/queues/q/msgs?where=state==held");

        assertThat(matching.column("topic")).containsExactly("t16", "t17", "t18", "t19");
        assertThat(none.column("topic")).isEmpty();
    }

    @Test
    void retryReturnsDeadLettersToTheirSourceAndCountsTheRestByReason() {
        server.vpn().messages(EndpointKind.QUEUE, "q").deadLetter("size <= 11");
        engine.createEndpoint(EndpointKind.QUEUE, "gone");
        Message orphan = Message.to(TopicName.queueTopic("gone")).build();
        engine.publish(orphan, orphan, Message.to(TopicName.queueTopic(DMQ)).build());
        server.vpn().messages(EndpointKind.QUEUE, "gone").deadLetter("");
        server.vpn().deleteEndpoint(EndpointKind.QUEUE, "gone");

        TestResponse matching = putAction(DMQ_PATH + "/retryMsgs", "{'selector':'size > 7'}");
        TestResponse all = putAction(DMQ_PATH + "/retryMsgs", "{}");

        assertThat(all.status()).as(all.text()).isEqualTo(200);
        assertThat(all.data().toString()).contains("\"retriedMsgCount\":7").contains("\"stayedMsgCount\":3");
        assertThat(all.data().getJsonObject("stayed").toString()).isEqualTo("{\"not-dead\":1,\"origin-deleted\":2}");
        assertThat(matching.data().getInt("retriedMsgCount")).isEqualTo(4);
        assertThat(queue("q")).hasSize(23);
    }

    @Test
    void deletesBySelectorAndReleasesDelayedMessages() {
        TestResponse deleted = putAction("topicEndpoints/q/deleteMsgs", "{'selector':'size > 5'}");
        TestResponse released = putAction("topicEndpoints/q/releaseMsgs", "{}");

        assertThat(deleted.data().getInt("deletedMsgCount")).isEqualTo(18);
        assertThat(released.data().getInt("releasedMsgCount")).isEqualTo(5);
        assertThat(topicEndpoint()).hasSize(5).allMatch(message -> message.state() == MessageState.FREE);
        assertThat(queue("q")).hasSize(23);
    }

    @Test
    void movesToTheDeadMessageQueueBySelector() {
        TestResponse moved = putAction("queues/q/deadLetterMsgs", "{'selector':'size > 5'}");

        assertThat(moved.data().getInt("deadLetteredMsgCount")).isEqualTo(18);
        assertThat(queue("q")).extracting(MessageView::msgId).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(queue(DMQ)).hasSize(18);
    }

    @Test
    void deadLettersNoMoreThanWasCounted() {
        putAction("queues/q/deadLetterMsgs", "{'selector':'size > 5','throughMsgId':9}");

        assertThat(queue(DMQ)).hasSize(4);
        assertThat(queue("q")).extracting(MessageView::msgId).hasSize(19).doesNotContain(6L, 7L, 8L, 9L);
    }

    @Test
    void retriesDeletesAndReleasesASingleMessage() {
        server.vpn().messages(EndpointKind.QUEUE, "q").deadLetter("size <= 2");
        String deadLetterPath = DMQ_PATH + "/msgs/" + queue(DMQ).get(0).msgId();

        for (String action :
                List.of(deadLetterPath + "/retry", "queues/q/msgs/5/delete", "topicEndpoints/q/msgs/6/release")) {
            assertThat(putAction(action, "{}").status()).as(action).isEqualTo(200);
        }

        assertThat(queue("q")).extracting(MessageView::topic).hasSize(21).doesNotContain("t2", "t5");
        assertThat(topicEndpoint())
                .filteredOn(message -> message.state() == MessageState.FREE)
                .extracting(MessageView::msgId)
                .containsExactly(6L);
        assertThat(putAction("queues/q/msgs/99/delete", "{}").sempError()).isEqualTo("6 NOT_FOUND");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "queues/q/retryMsgs             | {'selector':5}         | 11 INVALID_PARAMETER",
                "queues/q/retryMsgs             | {'selector':''}        | 11 INVALID_PARAMETER",
                "queues/q/retryMsgs             | {'selector':null}      | 11 INVALID_PARAMETER",
                "queues/q/deleteMsgs            | {'selektor':'a=1'}     | 11 INVALID_PARAMETER",
                "queues/q/releaseMsgs           | {'selector':'a=1'}     | 11 INVALID_PARAMETER",
                "queues/q/releaseMsgs?x=1       | {}                     | 11 INVALID_PARAMETER",
                "queues/q/msgs/5/delete         | {'force':true}         | 11 INVALID_PARAMETER",
                "queues/q/msgs/five/delete      | {}                     | 11 INVALID_PARAMETER",
                "queues/q/msgs/5/explode        | {}                     | 11 INVALID_PARAMETER",
                "queues/none/retryMsgs          | {}                     | 6 NOT_FOUND",
                "queues/none/msgs/5/delete      | {}                     | 6 NOT_FOUND",
                "topicEndpoints/q/retryMsgs     | {}                     | 89 NOT_ALLOWED",
                "topicEndpoints/q/msgs/5/retry  | {}                     | 89 NOT_ALLOWED"
            })
    void invalidActionIsRejectedWithoutEffect(String path, String json, String error) {
        TestResponse answer = putAction(path, json);

        assertThat(answer.status()).as(answer.text()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo(error);
        assertThat(engine.actions()).noneMatch(Call::hasReturned);
    }

    @ParameterizedTest
    @CsvSource({"queues/q/msgs/x, 11 INVALID_PARAMETER", "queues/q/msgs/99, 6 NOT_FOUND", "queues/r/msgs, 6 NOT_FOUND"})
    void invalidIdOrUnknownMessageOrQueueIsAnError(String path, String error) {
        assertThat(server.as("monitor")
                        .get("SEMP/v2/monitor/" + VPN + "/" + path)
                        .sempError())
                .isEqualTo(error);
    }

    @Test
    void movesAndDeadLettersASingleMessage() {
        engine.createEndpoint(EndpointKind.QUEUE, "parked");
        server.vpn().messages(EndpointKind.QUEUE, "q").delete("size > 3");
        TestResponse moved = putAction("queues/q/msgs/2/move", "{'queueName':'parked'}");
        TestResponse dead = putAction("queues/q/msgs/3/deadLetter", "{}");

        assertThat(List.of(moved, dead))
                .allMatch(answer -> answer.data().getString("outcome").equals("done"));
        assertThat(queue("parked")).extracting(MessageView::topic).containsExactly("t2");
        assertThat(putAction("queues/q/msgs/1/move", "{}").text()).contains("queueName", "MISSING_PARAMETER");
        assertThat(putAction("queues/q/msgs/1/move", "{'queueName':'none'}").text())
                .contains("'none' does not exist");
    }

    @Test
    void aSourceBehindManyOlderDeadLettersIsCountedListedNewestFirstAndDeletedOnlyAsCounted() {
        engine.createEndpoint(EndpointKind.QUEUE, "eu/mail,1");
        engine.publish(Collections.nCopies(
                        10_001, Message.to(TopicName.queueTopic("eu/mail,1")).build())
                .toArray(Message[]::new));
        server.vpn().messages(EndpointKind.QUEUE, "eu/mail,1").deadLetter("");
        server.vpn().messages(EndpointKind.QUEUE, "q").deadLetter("size <= 11");

        TestResponse groups = getDead("deadLetterLines?where=deathEndpointName==q");
        assertThat(groups.column("msgCount")).containsExactly("11");
        TestResponse newest = getDead("msgs?where=deathEndpointName==q&order=desc&count=2");
        assertThat(newest.column("topic")).containsExactly("t11", "t10");
        assertThat(newest.meta().getInt("count")).isEqualTo(11);
        assertThat(getDead("msgs?" + newest.nextPage()).column("topic")).containsExactly("t9", "t8");
        assertThat(getDead("msgs?where=deathEndpointName==q,topic!=t2&order=desc&selector=size%3C4")
                        .column("topic"))
                .containsExactly("t3", "t1");
        assertThat(getDead("msgs?where=deathEndpointName==eu/mail%5C,1").meta().getInt("count"))
                .isEqualTo(10_001);
        assertThat(getDead("deadLetterLines?where=deathEndpointName==eu*").column("msgCount"))
                .containsExactly("10001");
        assertThat(server.spy().calls(EndpointMessages.class, "after")).isEmpty();

        server.vpn().messages(EndpointKind.QUEUE, "q").deadLetter("");
        String counted = "{'groupId':'%s','throughMsgId':%s}"
                .formatted(
                        groups.column("groupId").get(0), newest.column("msgId").get(0));
        assertThat(putAction(DMQ_PATH + "/deleteMsgs", counted).data().getInt("deletedMsgCount"))
                .isEqualTo(11);
        assertThat(putAction(DMQ_PATH + "/retryMsgs", counted).data().getInt("retriedMsgCount"))
                .isZero();
        assertThat(putAction(DMQ_PATH + "/deleteMsgs", "{'groupId':''}").status())
                .isEqualTo(400);
        assertThat(getDead("deadLetterLines").column("msgCount")).containsExactly("10001", "12");
    }

    @Test
    void anIncompleteCountIsReportedEvenIfItHasNoRowYet() {
        server.spy()
                .intercept(
                        EndpointMessages.class, "countDeadLetters", call -> new DeadLetterCounts(List.of(), 0, 4_000));

        TestResponse groups = getDead("deadLetterLines?where=deathEndpointName==q&timeLimit=1");

        assertThat(groups.meta().getInt("uncountedMsgCount")).isEqualTo(4_000);
        assertThat(groups.text()).contains("The count is incomplete");
    }

    private TestResponse getDead(String path) {
        return server.as("admin").get("SEMP/v2/monitor/" + VPN + "/" + DMQ_PATH + "/" + path);
    }

    @Test
    void groupsDeadLettersLargestFirstAndRetriesAGroup() {
        server.vpn().messages(EndpointKind.TOPIC_ENDPOINT, "q").deadLetter("size <= 2");
        engine.createEndpoint(EndpointKind.QUEUE, "other");
        engine.publish(
                Stream.generate(() -> Message.to(TopicName.queueTopic("other")).build())
                        .limit(10)
                        .toArray(Message[]::new));
        server.vpn().messages(EndpointKind.QUEUE, "other").deadLetter("");
        String path = "SEMP/v2/monitor/" + VPN + "/" + DMQ_PATH;

        TestResponse groups = server.as("monitor").get(path + "/deadLetterLines");
        String id = groups.column("groupId").get(0);

        assertThat(groups.column("msgCount")).containsExactly("10", "2");
        assertThat(groups.text()).doesNotContain("lastStackTrace", "\"cause\"");
        assertThat(server.as("admin").get(path + "/deadLetterLines").text()).contains("lastStackTrace");
        assertThat(server.as("monitor")
                        .get(path + "/msgs?count=50&where=deadLetterGroupId==" + id)
                        .column("msgId"))
                .hasSize(10);
        assertThat(putAction(DMQ_PATH + "/retryMsgs", "{'groupId':'" + id + "','selector':'a=1'}")
                        .status())
                .isEqualTo(400);
        assertThat(putAction(DMQ_PATH + "/retryMsgs", "{'groupId':'all'}").status())
                .isEqualTo(400);
        assertThat(putAction(DMQ_PATH + "/retryMsgs", "{'groupId':'" + id + "'}")
                        .data()
                        .getInt("retriedMsgCount"))
                .isEqualTo(10);
        assertThat(queue(DMQ)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "operator,allow,reprise-browse,1",
        "'operator@default,browse',allow,reprise-client,1",
        "'operator@default,browse,client',disallow,ACL profile,1",
        "'operator,browse,client@default',allow,msgId,0"
    })
    void editingNeedsTheRightsToReadAndToSend(String user, String publishing, String answer, int deadLetters) {
        engine.publish(Message.to(TopicName.of("t")).text("jiuce").build());
        putAction("queues/q/msgs/24/deadLetter", "{}");
        server.as("admin")
                .json(
                        "PATCH",
                        "SEMP/v2/config/" + VPN + "/aclProfiles/default",
                        "{'publishTopicDefaultAction':'" + publishing + "'}");
        String path = "SEMP/v2/action/" + VPN + "/" + DMQ_PATH + "/msgs/"
                + queue(DMQ).get(0).msgId() + "/editAndRetry";

        assertThat(server.as(user).json("PUT", path, "{'text':'juice'}").text()).contains(answer);

        assertThat(queue(DMQ)).hasSize(deadLetters);
    }
}
