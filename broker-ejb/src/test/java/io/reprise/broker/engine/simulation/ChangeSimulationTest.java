package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.simulation.AuditedClientSteps.Work;
import io.reprise.broker.engine.simulation.AuditedOperatorSteps.Act;
import io.reprise.broker.engine.simulation.AuditedOperatorSteps.Action;
import io.reprise.broker.engine.simulation.AuditedOperatorSteps.StartReplay;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Audited traces that do not depend on chance. They change every attribute during a replay to a full endpoint, with a transaction prepared.
 * A new flag or choice is included automatically. Any other new attribute fails the tests until {@link ConfigurationChanges} has sample
 * values for it.
 */
class ChangeSimulationTest {
    private int lastNumber;

    @Test
    void everyTableOfAttributesHasATarget() {
        assertThat(AuditedCatalog.targets())
                .map(Target::table)
                .containsExactlyInAnyOrderElementsOf(ConfigurationChanges.tables());
    }

    @ParameterizedTest
    @MethodSource("io.reprise.broker.engine.simulation.AuditedCatalog#targets")
    void everyAttributeChangesDuringAReplayAndAPreparedTransactionOnAFullEndpoint(Target target) {
        String name = target instanceof Target.OfEndpoint endpoint ? endpoint.name() : "a";
        List<Step> steps = new ArrayList<>(AuditedCatalog.createWebhook());
        steps.add(new EndpointSteps.Create(
                name, name.equals("a") ? EndpointSteps.Type.SHARED : EndpointSteps.Type.TOPIC_ENDPOINT, "t/>"));
        steps.add(new ObjectLifeSteps.ToggleObject(ObjectKind.DIVERT));
        steps.add(publish(8));
        steps.add(new AuditedClientSteps.Prepare(0, publish(1)));
        steps.add(Reconfigure.endpoint(name, "maxMsgSpoolBytes", 250));
        for (Attribute<?> attribute : target.table().all()) {
            steps.add(changeAndRestore(name, target, attribute));
        }
        steps.add(new AuditedDrain());

        assertClean(steps);
    }

    private Step changeAndRestore(String name, Target target, Attribute<?> attribute) {
        return world -> {
            AttributeValues before = target.read(world.monitor()).orElseThrow();
            for (Map<String, Object> change : Reconfigure.CHANGES.of(attribute)) {
                new StartReplay(name, 0, Selection.ALL, ReplayBacklog.DISCARD).apply(world);
                world.checkWithinStep.run();
                assertThat(world.deployment
                                .owner()
                                .replay()
                                .status(MANAGEMENT, new Target.OfEndpoint(name).kind(), name)
                                .state())
                        .as("the replay waits for room before %s", change)
                        .isEqualTo(ReplayState.ACTIVE);
                new Reconfigure(target, change).apply(world);
                new Act(name, 0, Action.DELETE, "").apply(world);
                world.checkWithinStep.run();
                target.write(world, before);
                world.awaitEngine();
            }
        };
    }

    @Test
    void replayKeepsTheDivertsOfItsStart() {
        assertCleanOnQueue(
                publish(3),
                new StartReplay("a", 1, Selection.ALL, ReplayBacklog.DISCARD),
                new ObjectLifeSteps.ToggleObject(ObjectKind.DIVERT));
    }

    @Test
    void replayWaitsForRoomInsteadOfDiscarding() {
        Act delete = new Act("a", 0, Action.DELETE, "");
        assertCleanOnQueue(
                publish(5),
                delete,
                delete,
                Reconfigure.endpoint("a", "maxMsgSpoolBytes", 150),
                Reconfigure.endpoint("a", "overflowPolicy", "discardOld"),
                new StartReplay("a", 0, Selection.PROPERTY, ReplayBacklog.KEEP));
    }

    @Test
    void movedDeadLetterLeavesTheNewerValue() {
        assertCleanOnQueue(
                Reconfigure.endpoint("a", "lastValueKey", "JMSCorrelationID"),
                publish(1),
                new Act("a", 0, Action.DEAD_LETTER, ""),
                publish(1),
                new Act(Ledger.DEAD, 0, Action.MOVE, "a"));
    }

    @Test
    void replaySkipsAReminderThatWasDeletedAndThenWithdrawn() {
        assertCleanOnQueue(
                schedule(),
                new Act("a", 0, Action.DELETE, ""),
                schedule(),
                new StartReplay("a", 0, Selection.ALL, ReplayBacklog.DISCARD));
    }

    @Test
    void subscriptionDiscardsADivertedMessageThatItsOwnerMayNotRead() {
        String name = RandomChoices.TOPIC_ENDPOINT;
        assertCleanOnQueue(
                new EndpointSteps.Create(name, EndpointSteps.Type.TOPIC_ENDPOINT, "t/1"),
                Reconfigure.endpoint(name, "owner", World.USER),
                new ObjectLifeSteps.ToggleObject(ObjectKind.DIVERT),
                publish(1),
                new ObjectLifeSteps.ToggleObject(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION),
                new AuditedClientSteps.Consume(
                        new ConsumerSteps.Bind(0, name, Client.Kind.PUSHED, Selection.ALL, 1, 0, true)),
                world -> assertThat(world.audit.endpoint(name).orElseThrow().messages)
                        .isEmpty());
    }

    @Test
    void theLatestSubscribersTextLastsUntilTheSelectorOrTopicChanges() {
        String name = RandomChoices.TOPIC_ENDPOINT;
        assertCleanOnQueue(
                new EndpointSteps.Create(name, EndpointSteps.Type.TOPIC_ENDPOINT, "t/1"),
                new NoteSubscriber("t", 0, false),
                Reconfigure.endpoint(name, "maxRedelivery", 3),
                new AuditedClientSteps.Fault(Deployment.Fault.CRASH, 0),
                new NoteSubscriber("jms.topic.t", 0, true),
                new NoteSubscriber("", 1, false),
                Reconfigure.endpoint(name, "selector", "JMSPriority > 3"),
                new NoteSubscriber("t", 2, false),
                new ObjectLifeSteps.ToggleTopic(name, "t/1"));
    }

    private Work schedule() {
        return Work.publishing(List.of(new Send(
                ++lastNumber,
                TopicName.QUEUE_PREFIX + "a",
                0,
                Message.DEFAULT_PRIORITY,
                0,
                3_000,
                8,
                false,
                DeliveryMode.PERSISTENT,
                Send.KeyUse.SCHEDULE)));
    }

    private Work publish(int count) {
        return Work.publishing(
                Stream.generate(() -> Send.plain(++lastNumber)).limit(count).toList());
    }

    private static void assertCleanOnQueue(Step... scenario) {
        List<Step> steps = new ArrayList<>();
        steps.add(new EndpointSteps.Create("a", EndpointSteps.Type.SHARED, "t/0"));
        steps.add(new Reconfigure(new Target.OfReplayLog(), Map.of("topicFilterEnabled", false)));
        steps.addAll(List.of(scenario));
        steps.add(new AuditedDrain());
        assertClean(steps);
    }

    private static void assertClean(List<Step> steps) {
        Simulation.run(Trace.of(0, Trace.Mode.AUDITED_SINGLE, steps)).ifPresent(failure -> {
            throw failure.violation();
        });
    }
}
