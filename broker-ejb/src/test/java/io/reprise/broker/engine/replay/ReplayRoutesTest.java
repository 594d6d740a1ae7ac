package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.RetiredFormats;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replay selects by the routes that held at its start, and a client's replay only by the diverts that each message met. */
class ReplayRoutesTest extends ReplayFixture {
    private static final ReplayRequest ALL = ReplayRequest.from(new ReplayStart.Beginning());
    private static final ObjectName DIVERT = ObjectName.of(ObjectKind.DIVERT, "d");
    private static final String QUEUE = TopicName.QUEUE_PREFIX;
    /** More than a replay adds without a consumer. */
    private static final int MESSAGES = 1_100;

    enum Change {
        ADD_DIVERT,
        DELETE_DIVERT,
        DISABLE_DIVERT,
        CREATE_TARGET,
        DELETE_TARGET,
        SET_SELECTOR
    }

    @ParameterizedTest
    @EnumSource
    void aChangeDuringTheReplayLosesNothingAlsoAfterATakeover(Change kind) {
        Runnable change = fillQueueBefore(kind);
        assertThat(broker.replay()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "q", ALL)
                        .discardedMsgs())
                .isZero();
        start(ALL);

        change.run();
        broker.rows().takeOver();
        broker = broker.restarted();
        broker.checkpointWholeLog();
        broker = broker.restarted();

        assertThat(drainReplay()).hasSize(MESSAGES).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"created", "enabled", "sourceTopic", "selector"})
    void aClientsReplayAppliesNoDivertToOlderMessages(String change) {
        broker.createQueue("secret");
        if (!change.equals("created")) {
            divert(QUEUE + "secret", "t/copy", false);
            changeDivert(Map.of(
                    change,
                    switch (change) {
                        case "enabled" -> false;
                        case "selector" -> "k = 1";
                        default -> "other";
                    }));
        }
        broker.clock.advance(Duration.ofSeconds(1));
        broker.publish(QUEUE + "secret", "before").orThrow();
        if (change.equals("created")) {
            divert(QUEUE + "secret", "t/copy", false);
        } else {
            changeDivert(Map.of("enabled", true, "selector", "", "sourceTopic", QUEUE + "secret"));
        }
        broker.clock.advance(Duration.ofMillis(1));
        broker.publish(QUEUE + "secret", "after").orThrow();
        broker.administration.messages(EndpointKind.QUEUE, "q").delete("");
        broker = broker.restarted();

        startAsClient();
        assertThat(drainReplay()).containsExactly("after");

        start(ALL);
        assertThat(drainReplay()).containsExactly("before", "after");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientsReplayLacksWhatWasSentToAnEarlierQueueOfThatName(boolean throughADivert) {
        String address = throughADivert ? "source" : QUEUE + "q";
        if (throughADivert) {
            divert(address, QUEUE + "q", true);
        }
        broker.publish(address, "earlier").orThrow();
        broker.publish("t/a", "public").orThrow();
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q");
        broker.clock.advance(Duration.ofSeconds(1));
        broker.createQueue("q", "t/>");
        broker.publish(address, "own").orThrow();

        startAsClient();
        ReplayScope started = scope();
        broker.checkpointWholeLog();
        broker = broker.restarted();

        assertThat(scope()).isEqualTo(started);
        assertThat(drainReplay()).containsExactly("public", "own");
        start(ALL);
        assertThat(drainReplay()).containsExactly("earlier", "public", "own");
    }

    private ReplayScope scope() {
        return broker.core()
                .dispatchOf(broker.core().endpoint(EndpointKind.QUEUE, "q"))
                .storedSummary()
                .replay()
                .scope();
    }

    @Test
    void aClientsReplayKeepsTheWaitingMessagesOfADivertThatHasChanged() {
        divert("source", "t/copy", false);
        broker.publish("source", "waiting").orThrow();
        changeDivert(Map.of("exclusive", true));

        startAsClient();

        assertThat(drainReplay()).containsExactly("waiting");
    }

    @ParameterizedTest
    @EnumSource
    void aReplayFromLevelOneRefusesTheChangeUntilItEnds(Change kind) {
        Runnable change = fillQueueBefore(kind);
        start(ALL);

        broker = new RetiredFormats(1).restart(broker);

        assertThatThrownBy(change::run).hasMessageContaining("running replay of queue 'q'");

        assertThat(drainReplay()).hasSize(MESSAGES);
        change.run();
    }

    @ParameterizedTest
    @CsvSource({"t/1, false", "other, true"})
    void aReplayFromLevelOneAllowsADivertThatDoesNotAffectIt(String source, boolean exclusive) {
        fill("t/1");
        start(ALL);
        broker = new RetiredFormats(1).restart(broker);

        divert(source, "elsewhere", exclusive);

        assertThat(drainReplay()).hasSize(MESSAGES);
    }

    @Test
    void aMessageSentToAnAliasOfTheQueueIsReplayed() {
        broker.core().directory().put(new Declarations("1", Map.of(), Map.of(), Map.of(), Map.of("alias", "q")));
        fill(QUEUE + "alias");

        start(ALL);
        broker = broker.restarted();

        assertThat(drainReplay()).hasSize(MESSAGES);
    }

    /** Fills the queue by a route, and returns a change that ends that route. */
    private Runnable fillQueueBefore(Change kind) {
        switch (kind) {
            case DELETE_DIVERT, DISABLE_DIVERT -> divert("source", QUEUE + "q", true);
            case CREATE_TARGET -> divert("t/1", QUEUE + "target", true);
            case DELETE_TARGET -> {
                broker.createQueue("target");
                broker.administration.addSubscription(EndpointKind.QUEUE, "q", TopicFilter.of(QUEUE + "target"));
                divert("source", QUEUE + "target", true);
            }
            case ADD_DIVERT, SET_SELECTOR -> {}
        }
        fill("source");
        if (broker.spooled("q") == 0) {
            fill("t/1");
        }
        return switch (kind) {
            case ADD_DIVERT -> () -> divert("t/1", "elsewhere", true);
            case DELETE_DIVERT -> () -> broker.administration.objects().delete(DIVERT, -1);
            case DISABLE_DIVERT -> () -> changeDivert(Map.of("enabled", false));
            case CREATE_TARGET -> () -> broker.createQueue("target");
            case DELETE_TARGET -> () -> broker.administration.deleteEndpoint(EndpointKind.QUEUE, "target", -1);
            case SET_SELECTOR -> () -> broker.change("q", EndpointAttributes.SELECTOR, "k = 1");
        };
    }

    private void fill(String topic) {
        WorkUnit unit = new WorkUnit();
        IntStream.range(0, MESSAGES).forEach(n -> unit.publish(TestVpn.message(topic, "m" + n)));
        broker.vpn.commit(unit).orThrow();
    }

    private void divert(String source, String target, boolean exclusive) {
        Map<String, ?> values =
                Map.of("enabled", true, "sourceTopic", source, "targetTopic", target, "exclusive", exclusive);
        broker.administration
                .objects()
                .create(DIVERT, DivertAttributes.ALL.defaults().with(values));
    }

    private void changeDivert(Map<String, ?> values) {
        VpnObjects objects = broker.administration.objects();
        objects.change(DIVERT, objects.find(DIVERT).orElseThrow().values().with(values), -1);
    }

    private void startAsClient() {
        try (ConsumerFlow flow =
                broker.connect(ClientIdentity.DEFAULT).bind(new BindRequest(EndpointKind.QUEUE, "q", "test"))) {
            flow.startReplay("first", ALL);
        }
    }
}
