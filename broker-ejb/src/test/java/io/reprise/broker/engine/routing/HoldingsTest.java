package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageSelection;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Guards, plans and purges include the messages that wait outside an endpoint's backlog. */
class HoldingsTest {
    private static final EndpointKey QUEUE = new EndpointKey(EndpointKind.QUEUE, "q");
    private static final EndpointKey SUBSCRIPTION = new EndpointKey(EndpointKind.TOPIC_ENDPOINT, "s");

    private final InMemoryBroker broker = InMemoryBroker.start();

    @BeforeEach
    void createQueue() {
        broker.administration()
                .createEndpoint(QUEUE.kind(), "q", EndpointSettings.standard(QUEUE.kind()), TestVpn.filters("t"));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void theConditionNamesStagedMessagesUntilTheyAreReleased() {
        stageThree(QUEUE, "t");

        assertThat(statistics())
                .returns(3L, EndpointStatistics::totalMsgCount)
                .returns(3L, EndpointStatistics::stagedMsgCount);
        assertThat(health().condition()).isEqualTo(EndpointCondition.AWAITING_DRAIN);
        assertThat(health().reason()).contains("3 messages", "reprise migrate drain");
        transfers().release(QUEUE);
        assertThat(health().condition()).isEqualTo(EndpointCondition.NO_CONSUMER);
    }

    @Test
    void everyKindOfPurgeDeletesStagedMessagesAndKeepsTheHold() {
        publish("t", 0);
        stageThree(QUEUE, "t");
        EndpointMessages messages = broker.administration().messages(QUEUE.kind(), "q");

        assertThat(messages.delete("n = 0")).isEqualTo(2);
        assertThat(messages.actOnAll("n = 1", new MessageAction.Delete(), Duration.ZERO)
                        .done())
                .isOne();
        assertThat(broker.administration().purge(QUEUE.kind(), "q")).isOne();
        assertThat(backlog(QUEUE)).returns(0L, EndpointBacklog::allMessages).returns(true, EndpointBacklog::staged);
    }

    @Test
    void aBoundedPurgeSparesMessagesThatWereStagedLater() {
        publish("t", 0);
        EndpointMessages messages = broker.administration().messages(QUEUE.kind(), "q");
        MessageSelection counted =
                new MessageSelection("", "", messages.after(0, 1).get(0).msgId());
        stageThree(QUEUE, "t");

        messages.actOnSelected(counted, new MessageAction.Delete(), Duration.ZERO);

        assertThat(backlog(QUEUE).allMessages()).isEqualTo(3);
    }

    @Test
    void aChangeOfModeDoesNotDeleteStagedMessages() {
        subscribe("jms.topic.prices", "");
        stageThree(SUBSCRIPTION, "jms.topic.prices");

        assertThatThrownBy(() -> subscribe("prices", "")).hasMessageContaining("still has messages");
        assertThat(backlog(SUBSCRIPTION).allMessages()).isEqualTo(3);
    }

    @Test
    void aNewSelectorGetsNoMessagesThatWereStagedForTheOldOne() {
        subscribe("prices", "");
        stageThree(SUBSCRIPTION, "prices");

        subscribe("prices", "n > 5");

        assertThat(backlog(SUBSCRIPTION).allMessages()).isZero();
    }

    @Test
    void aPlanCountsTheStagedMessagesThatALowerQuotaWillEvict() {
        stageThree(QUEUE, "t");
        String json = "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default','queues':"
                + "[{'queueName':'q','maxMsgSpoolBytes':1,'overflowPolicy':'discardOld'}]}]}";

        ImportPlan plan = broker.broker()
                .definitions()
                .importDocument(
                        DefinitionsReader.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), "test"),
                        new ImportOptions(true, false, false, OnConflict.MERGE, Optional.empty()));

        assertThat(plan.losses())
                .extracting(DataLoss::description)
                .containsExactly("VPN 'default': the quota of queue 'q' dead-letters up to 3 messages.");
    }

    @Test
    void aMessageAndItsReplayedCopyCountOnceAlsoAfterARestart() {
        publish("t", 0);
        ReplayLogs.enable(broker.administration());
        publish("t", 1);
        publish("t", 2);
        broker.replay()
                .start(
                        MANAGEMENT,
                        QUEUE.kind(),
                        "q",
                        ReplayRequest.from(new ReplayStart.Beginning()).with(ReplayBacklog.DISCARD));
        await().until(() -> statistics().spooledMsgCount() == 2);
        stageThree(QUEUE, "t");
        broker.vpn()
                .prepare(BranchId.parse("1:01:01"), WorkUnit.publishing(TestVpn.message("t", "prepared")))
                .orThrow();

        assertThat(backlog(QUEUE).allMessages()).isEqualTo(7);
        broker.reopen("default");
        assertThat(statistics().totalMsgCount()).isEqualTo(7);
    }

    @Test
    void thePlansOfReplaysAndRecoveriesCountStagedAndPreparedMessagesAsStaying() {
        Caller caller = Caller.management("default");
        ReplayLogs.enable(broker.administration());
        broker.broker().replay().restorePoints(caller).create(RestorePointRequest.named("p"));
        publish("t", 0);
        stageThree(QUEUE, "t");
        broker.vpn()
                .prepare(BranchId.parse("1:01:01"), WorkUnit.publishing(TestVpn.message("t", "prepared")))
                .orThrow();
        RecoveryRequest recovery = new RecoveryRequest("p", EndpointNames.ofQueues("q"), RecoveryOptions.DROP_SENDS);

        assertThat(broker.broker()
                        .replay()
                        .recoveries(caller)
                        .preview(recovery)
                        .endpoints()
                        .get(0)
                        .waitingMsgs())
                .isEqualTo(5);
        assertThat(preview(ReplayRequest.since("p")).keptMsgs()).isEqualTo(5);
        assertThat(preview(ReplayRequest.from(new ReplayStart.Beginning()).with(ReplayBacklog.DISCARD)))
                .returns(1L, ReplayPreview::removedMsgs)
                .returns(4L, ReplayPreview::keptMsgs);
    }

    private ReplayPreview preview(ReplayRequest request) {
        return broker.replay().preview(MANAGEMENT, QUEUE.kind(), "q", request);
    }

    private void stageThree(EndpointKey endpoint, String topic) {
        transfers().hold(endpoint);
        IntStream.range(0, 3).forEach(n -> publish(topic, n));
    }

    private void publish(String topic, int n) {
        broker.vpn()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.of(topic)).property("n", n).build()))
                .orThrow();
    }

    private void subscribe(String topic, String selector) {
        broker.broker()
                .routing()
                .subscribe(
                        Caller.management("default"),
                        new DurableSubscription(
                                "s", TopicFilter.of(topic), selector, DurableSubscription.Sharing.UNSHARED, true));
    }

    private Transfers transfers() {
        return broker.broker().routing().transfers("default");
    }

    private EndpointBacklog backlog(EndpointKey endpoint) {
        return transfers().backlogs().stream()
                .filter(backlog -> backlog.key().equals(endpoint))
                .findAny()
                .orElseThrow();
    }

    private EndpointStatistics statistics() {
        return broker.administration().endpointStatistics(QUEUE.kind(), "q");
    }

    private EndpointHealth health() {
        return broker.broker().routing().endpoints(Caller.management("default")).endpointHealth(QUEUE.kind(), "q");
    }
}
