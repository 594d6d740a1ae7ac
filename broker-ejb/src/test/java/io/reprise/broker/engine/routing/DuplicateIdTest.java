package io.reprise.broker.engine.routing;

import static io.reprise.broker.model.message.KeyProperties.ARTEMIS_DUPLICATE_ID;
import static io.reprise.broker.model.message.KeyProperties.DUPLICATE_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.KeyFixture;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Duplicate detection by an id that the sender chooses. Unless a test says otherwise, a message's text is its id. */
class DuplicateIdTest extends KeyFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIdIsAcceptedOnceUnderEitherNameAlsoAfterItsMessageIsGone(boolean fromCheckpoint) {
        assertThat(send(id("7"), id("7"))).isOne();
        assertThat(drain()).containsExactly("7");

        restart(fromCheckpoint);

        assertThat(send(message("again").property(ARTEMIS_DUPLICATE_ID, 7))).isZero();
        assertThat(send(id("7"), id("8"), message("plain"))).isEqualTo(2);
        assertThat(drain()).containsExactly("8", "plain");
    }

    @Test
    void concurrentSendsInOneCommitAreStoredOnce() {
        ScriptedStore.Gate gate = broker.holdCommitter();
        List<PendingOutcome> sends = List.of(broker.vpn.submit(unit(id("a"))), broker.vpn.submit(unit(id("a"))));
        gate.open();

        assertThat(sends).map(send -> send.await().orThrow().messages()).containsExactly(1, 0);
    }

    @Test
    void eachDestinationHasItsOwnIds() {
        send(id("a"));

        assertThat(send(Message.to(TopicName.queueTopic("q")).property(DUPLICATE_ID, "a")))
                .isOne();
    }

    @Test
    void aQueueThatIsCreatedAgainHasNoIds() {
        MessageBuilder message = Message.to(TopicName.queueTopic("q")).property(DUPLICATE_ID, "a");
        send(message);
        assertThat(send(message)).isZero();

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);
        assertRejected(unit(message), ErrorCode.NO_SUCH_QUEUE);
        broker.createQueue("q");

        assertThat(send(message)).isOne();
    }

    @Test
    void longAndNonAsciiIdsAreComparedWhole() {
        String prefix = "ü😀".repeat(20_000);

        assertThat(send(id(prefix + "é"), id(prefix + "è"), id(prefix + "é"))).isEqualTo(2);
    }

    @Test
    void aRejectedSendDoesNotUseItsId() {
        assertRejected(unit(id("a"), Message.to(TopicName.queueTopic("missing"))), ErrorCode.NO_SUCH_QUEUE);
        broker.rows().refuseNextAppend("full");
        assertRejected(unit(id("a")), ErrorCode.NOT_STORED);

        assertThat(send(id("a"))).isOne();
    }

    @Test
    void theOldestIdsAreForgottenBeyondTheLimit() {
        change(VpnAttributes.MAX_DUPLICATE_IDS, 2L);
        Stream.of("a", "b", "c").forEach(id -> send(id(id)));
        restart(true);

        assertThat(send(id("b"), id("c"))).isZero();
        assertThat(send(id("a"))).isOne();
        assertThat(rememberedIds()).isEqualTo(2);
    }

    @Test
    void anIdIsForgottenAfterTheWindow() {
        change(VpnAttributes.DUPLICATE_ID_WINDOW, 10L);
        send(id("a"), id("b"));

        broker.clock.advance(Duration.ofMillis(9_999));
        assertThat(send(id("a"))).isZero();
        broker.clock.advance(Duration.ofMillis(1));
        assertThat(send(id("a"))).isOne();

        assertThat(send(id("a"))).isZero();
        assertThat(rememberedIds()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreparedIdIsUndecidedUntilItsBranchEnds(boolean commits) {
        broker.vpn.prepare(BRANCH, unit(id("a"))).orThrow();
        assertRejected(unit(id("a")), ErrorCode.BACK_PRESSURE);
        restart(commits);
        assertRejected(unit(id("a")), ErrorCode.BACK_PRESSURE);

        (commits ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();

        assertThat(send(id("a"))).isEqualTo(commits ? 0 : 1);
        assertThat(drain()).containsExactly("a");
    }

    @Test
    void aTransactionThatRepeatsAnArtemisIdIsRejectedIfOtherMessagesHaveNone() {
        send(message("first").property(ARTEMIS_DUPLICATE_ID, "x"), message("second"));

        assertRejected(
                unit(message("first").property(ARTEMIS_DUPLICATE_ID, "x"), message("second")), ErrorCode.DUPLICATE_ID);
        send(message("first").property(ARTEMIS_DUPLICATE_ID, "x"), id("third"));

        assertThat(drain()).containsExactly("first", "second", "third");
    }

    @Test
    void aBridgeCanCommitABatchThatContainsADuplicate() {
        send(message("first").property(ARTEMIS_DUPLICATE_ID, "x"));

        send(
                message("again").property(ARTEMIS_DUPLICATE_ID, "x").property("AMQ_BRIDGE_MSG_ID_LIST", "ID:1"),
                message("second").property("AMQ_BRIDGE_MSG_ID_LIST", "ID:2"));

        assertThat(drain()).containsExactly("first", "second");
    }

    @Test
    void replaysAndRetriesAreNotDuplicates() {
        send(id("a"));
        send(id("a"));
        messages("q").deadLetter("");
        messages(EndpointName.DEAD_MESSAGE_QUEUE.text()).retry("");
        assertThat(drain()).containsExactly("a");

        replay();

        assertThat(drain()).containsExactly("a");
    }

    @Test
    void emptyAndContradictoryIdsAreRejected() {
        assertRejected(unit(id("")), ErrorCode.INVALID_PARAMETER);
        assertRejected(unit(id("a").property(ARTEMIS_DUPLICATE_ID, "b")), ErrorCode.INVALID_PARAMETER);
        assertThatThrownBy(() -> broker.vpn
                        .live()
                        .publish(id("a").deliveryMode(DeliveryMode.DIRECT).build()))
                .hasMessageContaining(DUPLICATE_ID, "direct");
    }

    private int rememberedIds() {
        return broker.core().callOnCommitter(state -> state.keys().duplicateIdCount());
    }

    private void change(Attribute<Long> attribute, long value) {
        broker.administration.changeVpn(broker.administration.vpn().settings().with(attribute, value), -1);
    }

    private static MessageBuilder id(String id) {
        return message(id).property(DUPLICATE_ID, id);
    }
}
