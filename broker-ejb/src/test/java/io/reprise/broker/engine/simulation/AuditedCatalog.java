package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.simulation.AuditedClientSteps.Consume;
import io.reprise.broker.engine.simulation.AuditedClientSteps.Work;
import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.Attribute;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Draws the steps of an audited trace, in which any change of the configuration can follow any step. */
final class AuditedCatalog {
    private static final int STEPS = 60;

    /** The attributes that decide when messages leave. Traces often start with other values than their defaults. */
    private static final List<EndpointAttribute<?>> REMOVING = List.of(
            EndpointAttributes.MAX_SPOOL_USAGE,
            EndpointAttributes.MAX_SPOOL_BYTES,
            EndpointAttributes.OVERFLOW_POLICY,
            EndpointAttributes.LAST_VALUE_KEY,
            EndpointAttributes.MAX_REDELIVERY,
            EndpointAttributes.DEAD_MSG_QUEUE);

    private static final List<Map<String, ?>> SMALL_QUEUES = List.of(
            Map.of("maxMsgSpoolUsage", 0),
            Map.of("lastValueKey", "JMSCorrelationID"),
            Map.of("maxMsgSpoolBytes", 400),
            Map.of("maxMsgSpoolBytes", 400, "overflowPolicy", "discardOld"));

    private final RandomChoices choices;

    /** Changes of a few attributes, which therefore go back and forth within the trace. */
    private final List<Supplier<Step>> frequent = new ArrayList<>();

    private AuditedCatalog(RandomChoices choices) {
        this.choices = choices;
    }

    static List<Step> draw(long seed, boolean clustered) {
        RandomChoices choices = new RandomChoices(clustered ? ~seed : seed);
        List<Step> steps = new AuditedCatalog(choices).draw();
        for (int erasures = choices.pick(0, 1, 3); erasures > 0; erasures--) {
            steps.add(steps.size() - 1 - choices.below(STEPS), AuditedErasures.Erase.draw(choices));
        }
        for (int count = choices.pick(0, 8, 16); count > 0; count--) {
            steps.addAll(steps.size() - 1 - choices.below(STEPS), AuditedCommits.draw(choices, clustered));
        }
        return steps;
    }

    /** Returns an object for each table of attributes. */
    static List<Target> targets() {
        return Stream.<Target>concat(
                        Stream.of(
                                new Target.OfVpn(),
                                new Target.OfReplayLog(),
                                new Target.OfEndpoint("a"),
                                new Target.OfEndpoint(RandomChoices.TOPIC_ENDPOINT)),
                        Stream.of(ObjectKind.values()).map(Target.OfObject::of))
                .filter(target -> !target.table().all().isEmpty())
                .toList();
    }

    static List<Step> createWebhook() {
        return Stream.of(ObjectKind.values())
                .filter(ObjectKind::isPushing)
                .<Step>map(ObjectLifeSteps.ToggleObject::new)
                .toList();
    }

    private List<Step> draw() {
        List<Step> steps = setUp();
        for (int i = 0; i < 4; i++) {
            Target target = target();
            changeOften(target, choices.oneOf(target.table().all()));
        }
        List<Supplier<Step>> kinds = kinds();
        for (int i = 0; i < STEPS; i++) {
            Step step = choices.oneOf(kinds).get();
            // Within a series, the change meets the work that the step has left to the broker's threads.
            steps.add(choices.sometimes("races", 20) ? new Step.Series(List.of(step, change())) : step);
        }
        steps.add(new AuditedDrain());
        return steps;
    }

    private List<Step> setUp() {
        List<Step> steps = new ArrayList<>(EndpointSteps.setUp(choices));
        steps.addAll(DivertLedger.setUp(choices, choices.endpoints()));
        if (choices.sometimes("objects", 30)) {
            steps.addAll(createWebhook());
        }
        steps.add(new Reconfigure(new Target.OfReplayLog(), Map.of("topicFilterEnabled", choices.percent(30))));
        for (EndpointAttribute<?> attribute : REMOVING) {
            Target.OfEndpoint endpoint = new Target.OfEndpoint(choices.anyEndpoint());
            if (choices.percent(35)) {
                steps.add(changeOften(endpoint, attribute.required(endpoint.kind()))
                        .get());
            }
        }
        for (String queue : List.of("a", "b", Ledger.DEAD)) {
            if (choices.percent(queue.equals("a") ? 75 : 30)) {
                steps.add(new Reconfigure(new Target.OfEndpoint(queue), choices.oneOf(SMALL_QUEUES)));
            }
        }
        choices.sends(4).forEach(send -> steps.add(Work.publishing(List.of(send))));
        return steps;
    }

    private Supplier<Step> changeOften(Target target, Attribute<?> attribute) {
        Supplier<Step> change = () -> Reconfigure.draw(choices, target, attribute);
        frequent.add(change);
        return change;
    }

    private List<Supplier<Step>> kinds() {
        List<Supplier<Step>> kinds = new ArrayList<>();
        BiConsumer<Integer, Supplier<Step>> add =
                (weight, kind) -> kinds.addAll(Collections.nCopies(weight * choices.pick(1, 2, 3), kind));
        add.accept(14, this::change);
        add.accept(8, () -> Work.publishing(choices.sends(choices.pick(1, 1, 3))));
        add.accept(4, () -> Work.draw(choices));
        add.accept(3, () -> new AuditedClientSteps.Prepare(choices.below(SendSteps.BRANCHES), Work.draw(choices)));
        add.accept(2, () -> new AuditedClientSteps.Decide(choices.below(SendSteps.BRANCHES), choices.percent(70)));
        add.accept(1, () -> new AuditedClientSteps.ThroughSlot(Work.draw(choices), change()));
        add.accept(4, () -> Consume.draw(choices));
        add.accept(1, () -> new AuditedClientSteps.Close(choices.slot()));
        add.accept(3, () -> ConsumerSteps.Credit.draw(choices));
        add.accept(4, () -> AuditedClientSteps.Return.draw(choices));
        add.accept(3, () -> AuditedOperatorSteps.StartReplay.draw(choices));
        add.accept(1, () -> new AuditedOperatorSteps.CancelReplay(choices.endpoint()));
        add.accept(5, () -> AuditedOperatorSteps.Act.draw(choices));
        add.accept(2, () -> EditAndRetry.draw(choices));
        add.accept(5, () -> TimeSteps.Advance.draw(choices));
        add.accept(1, () -> new AuditedClientSteps.Fault(choices.pick(Deployment.Fault.values()), choices.node()));
        if (choices.uses("drains")) {
            add.accept(7, () -> TransferSteps.draw(choices));
            add.accept(3, () -> NoteSubscriber.draw(choices));
        }
        if (choices.uses("failures")) {
            add.accept(1, () -> AuditedClientSteps.Return.drawUntilPaused(choices));
        }
        if (choices.uses("disabled VPN")) {
            add.accept(1, () -> ExpireWhileDisabled.draw(choices));
        }
        if (choices.uses("pauses")) {
            add.accept(3, () -> AuditedPauses.draw(choices));
        }
        return kinds;
    }

    private Step change() {
        if (choices.sometimes("diverts", 15)) {
            return DivertLedger.drawChange(choices);
        }
        if (choices.sometimes("objects", 30)) {
            return ObjectLifeSteps.draw(choices);
        }
        return choices.percent(60) ? choices.oneOf(frequent).get() : Reconfigure.draw(choices, target());
    }

    private Target target() {
        return choices.percent(60) ? new Target.OfEndpoint(choices.anyEndpoint()) : choices.oneOf(targets());
    }
}
