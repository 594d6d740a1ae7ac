package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestApplications.bean;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.TestApplications;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bean of {@code q} sends a request to {@code r} for each message, and waits for the reply. */
class RequestAndReplyTest extends RecoveryFixture {
    private static final EndpointNames WITHOUT_R = EndpointNames.ALL.without(List.of("r"));
    private static final TopicName TEMPORARY =
            TopicName.queueTopic(EndpointName.ofTemporary("replies").text());

    @BeforeEach
    void deployAndBackUp() {
        deploy();
        points().create(pointOfTheLab("app"));
    }

    private void deploy() {
        TestApplications.of(broker.broker()).deploy("lab.ear", bean("Samples", "q"), bean("Ranges", "r"));
    }

    private static RestorePointRequest pointOfTheLab(String name) {
        return RestorePointRequest.named(name).ofApplications(List.of("lab.ear"));
    }

    private static RecoveryRequest request(EndpointNames names) {
        return new RecoveryRequest("app", names, RecoveryOptions.DROP_SENDS);
    }

    private void sendRequest(String text, TopicName replyTo) {
        Message request =
                Message.to(TopicName.of("r")).text(text).replyTo(replyTo).build();
        broker.vpn().commit(WorkUnit.publishing(request)).orThrow();
    }

    private void answer(String expected) {
        Delivery request = take("r", 1).get(0);
        assertThat(TestVpn.text(request)).isEqualTo(expected);
        acknowledge(request);
        flows.remove(flows.size() - 1).close();
    }

    private void work(String text, TopicName replyTo) {
        publish("q", text);
        Delivery sample = take("q", 1).get(0);
        sendRequest(text, replyTo);
        answer(text);
        acknowledge(sample);
        flows.forEach(ConsumerFlow::close);
    }

    private long begin(EndpointNames names) {
        flows.forEach(ConsumerFlow::close);
        long id = recoveries().begin(request(names)).id();
        await(id, RecoveryState.STOPPED);
        return id;
    }

    private long redo(long id, RecoveryOptions options) {
        recoveries().redo(id, options);
        deploy();
        recoveries().get(id);
        return id;
    }

    /** Redoes the first request, and leaves the bean waiting for the reply to its new one. */
    private Delivery getStuck() {
        answer("a");
        Delivery sample = take("q", 1).get(0);
        sendRequest("new", TEMPORARY);
        return sample;
    }

    private static List<String> advice(List<RecoveryRisk> risks) {
        return risks.stream()
                .map(RecoveryRisk::text)
                .filter(text -> text.contains("--without-queue"))
                .toList();
    }

    @Test
    void thePlanNamesAQueueWithRequestsOnlyIfItIsRecoveredWithAPossibleSender() {
        sendRequest("from outside", TEMPORARY);
        answer("from outside");
        assertThat(advice(recoveries().preview(request(BOTH)).risks())).isEmpty();

        work("a", TEMPORARY);

        assertThat(advice(recoveries().preview(request(BOTH)).risks()))
                .singleElement()
                .asString()
                .contains("queue 'r'", "--without-queue r,");
        assertThat(advice(recoveries().preview(request(WITHOUT_R)).risks())).isEmpty();
    }

    @Test
    void thePlanDoesNotNameMessagesWithADurableReplyQueue() {
        work("a", TopicName.queueTopic("q"));

        assertThat(advice(recoveries().preview(request(BOTH)).risks())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecoveryThatHoldsBackItsOwnRequestSaysHowToGoOn(boolean parallel) {
        work("a", TEMPORARY);
        long id = redo(begin(BOTH), parallel ? PARALLEL : RecoveryOptions.DROP_SENDS);
        getStuck();
        assertThat(recoveries().get(id).reason()).isEmpty();

        broker.advance(Duration.ofSeconds(11));

        assertThat(recoveries().get(id).reason())
                .contains("holds back a new request on queue 'r'", "again with --without-queue r,");
    }

    @Test
    void theResultNamesRequestsForWhichAConsumerHasStoppedWaiting() {
        work("a", TEMPORARY);
        long id = redo(begin(BOTH), RecoveryOptions.DROP_SENDS);

        acknowledge(getStuck());

        assertThat(advice(await(id, RecoveryState.COMPLETE).risks()))
                .singleElement()
                .asString()
                .contains("held back new requests on queue 'r'");
    }

    @Test
    void aQueueThatIsLeftOutAnswersDuringTheRedoAlsoAfterARestart() {
        work("a", TEMPORARY);
        long id = begin(WITHOUT_R);
        broker.reopen(VPN);

        redo(id, RecoveryOptions.DROP_SENDS);

        assertRedoneWithANewRequest(id);
    }

    private void assertRedoneWithANewRequest(long id) {
        Delivery sample = take("q", 1).get(0);
        sendRequest("again", TEMPORARY);
        answer("again");
        acknowledge(sample);

        RecoveryStatus result = await(id, RecoveryState.COMPLETE);
        assertThat(result.redoneMsgs()).isOne();
        assertThat(result.request().endpoints()).isEqualTo(EndpointNames.ofQueues("q"));
        assertThat(advice(result.risks())).isEmpty();
    }

    @Test
    void aRecoveryWithoutTheQueueReplacesAStoppedOne() {
        work("a", TEMPORARY);
        long first = begin(BOTH);

        long id = begin(WITHOUT_R);

        assertThat(recoveries().get(first).state()).isEqualTo(RecoveryState.CANCELLED);
        assertRedoneWithANewRequest(redo(id, RecoveryOptions.DROP_SENDS));
    }

    @Test
    void aRecoveryWithoutTheQueueReplacesAStuckOneAndLetsItsRequestBeAnswered() {
        work("a", TEMPORARY);
        redo(begin(BOTH), RecoveryOptions.DROP_SENDS);
        Delivery waiting = getStuck();

        long id = recoveries().begin(request(WITHOUT_R)).id();
        answer("new");
        broker.vpn().commit(WorkUnit.acknowledging(waiting));
        flows.forEach(ConsumerFlow::close);
        await(id, RecoveryState.STOPPED);

        assertRedoneWithANewRequest(redo(id, RecoveryOptions.DROP_SENDS));
    }

    @Test
    void aBackupWithoutTheQueueLetsAnOpenRequestBeAnswered() {
        publish("q", "a");
        Delivery sample = take("q", 1).get(0);
        EndpointNames names = points().preview(List.of("lab.ear"), WITHOUT_R).endpoints();
        String pause = points().pause(names, Duration.ofMinutes(1)).id();

        sendRequest("a", TEMPORARY);
        answer("a");
        acknowledge(sample);
        soon().until(() -> points().pauseStatus(pause).drained());

        assertThat(points().create(pointOfTheLab("next").of(WITHOUT_R).during(pause))
                        .endpoints())
                .isEqualTo(EndpointNames.ofQueues("q"));
    }

    @Test
    void refusesToLeaveOutAnUnknownQueueOrEveryQueueOrOneOfAPlainPoint() {
        assertThatThrownBy(() -> recoveries().begin(request(EndpointNames.ALL.without(List.of("typo")))))
                .hasMessageContaining("queue 'typo' does not exist");
        assertThatThrownBy(() -> recoveries().begin(request(EndpointNames.ALL.without(BOTH.queues()))))
                .hasMessageContaining("No endpoint remains without q, r");
        assertThatThrownBy(
                        () -> points().create(RestorePointRequest.named("all").of(WITHOUT_R)))
                .hasMessageContaining("only of a recovery, or of an application's restore point");
        assertThat(recoveries().list()).isEmpty();
    }
}
