package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The diverts of a trace, and the topics to which they lead a message. */
final class DivertLedger {
    static final List<String> TOPICS =
            List.of("t/0", "t/1", TopicName.QUEUE_PREFIX + "a", TopicName.QUEUE_PREFIX + "b");
    static final String SELECTOR = "k <> 1";
    static final String FIRST = "d0";

    private final Ledger ledger;
    private final Map<String, AttributeValues> diverts = new TreeMap<>();

    DivertLedger(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Draws diverts, a selector and expiry queues. */
    static List<Step> setUp(RandomChoices choices, List<String> endpoints) {
        List<Step> steps = new ArrayList<>();
        for (int from = 0; from < TOPICS.size(); from++) {
            for (int to = from + 1; to < TOPICS.size(); to++) {
                if (choices.sometimes("diverts", 25)) {
                    steps.add(Toggle.draw(choices, "d" + steps.size(), from, to));
                }
            }
        }
        if (choices.sometimes("diverts", 50)) {
            steps.add(new EndpointSteps.Configure(choices.oneOf(endpoints), Map.of("selector", SELECTOR)));
        }
        for (String name : endpoints) {
            if (choices.sometimes("expiry queues", 60)) {
                steps.add(new EndpointSteps.Configure(
                        name, Map.of("expiryMsgQueue", Ledger.PARK, "defaultTtl", choices.pick(0, 1_500))));
            }
        }
        return steps;
    }

    static Step drawChange(RandomChoices choices) {
        return choices.percent(60)
                ? Toggle.draw(choices, choices.pick(FIRST, FIRST, "d1"), 0, 1 + choices.below(TOPICS.size() - 1))
                : Reconfigure.draw(choices, Target.OfObject.of(ObjectKind.DIVERT));
    }

    /** Creates a divert, or deletes the one with its name. */
    record Toggle(String name, String source, String target, String selector, boolean exclusive) implements Step {
        static Toggle draw(RandomChoices choices, String name, int from, int to) {
            return new Toggle(name, TOPICS.get(from), TOPICS.get(to), choices.pick("", SELECTOR), choices.percent(40));
        }

        @Override
        public void apply(World world) {
            ObjectName object = ObjectName.of(ObjectKind.DIVERT, name);
            if (world.ledger.diverts.diverts.containsKey(name)) {
                world.administration().objects().delete(object, -1);
                world.ledger.diverts.diverts.remove(name);
                return;
            }
            AttributeValues values = DivertAttributes.ALL
                    .defaults()
                    .with(DivertAttributes.ENABLED, true)
                    .with(DivertAttributes.SOURCE_TOPIC, source)
                    .with(DivertAttributes.TARGET_TOPIC, target)
                    .with(DivertAttributes.SELECTOR, selector)
                    .with(DivertAttributes.EXCLUSIVE, exclusive);
            world.administration().objects().create(object, values);
            world.ledger.diverts.put(name, values);
        }
    }

    void put(String name, AttributeValues values) {
        diverts.put(name, values);
    }

    static boolean selects(String selector, Send send) {
        return selector.isEmpty() || send.key() != 1;
    }

    /** Returns the topics whose endpoints must get the message. */
    List<TopicName> destinations(Send send) {
        return from(send.topic(), send, List.of(), new HashSet<>()).stream()
                .map(TopicName::of)
                .toList();
    }

    /** A message passes each topic once, and skips a divert that leads back along its path. */
    private List<String> from(String topic, Send send, List<String> before, Set<String> passed) {
        if (!passed.add(topic)) {
            return List.of();
        }
        List<String> path = Stream.concat(before.stream(), Stream.of(topic)).toList();
        List<String> exclusive = targets(topic, send, path, true);
        List<String> reached = new ArrayList<>(exclusive.isEmpty() ? List.of(topic) : List.of());
        for (String target : exclusive.isEmpty() ? targets(topic, send, path, false) : exclusive) {
            reached.addAll(from(target, send, path, passed));
        }
        return reached;
    }

    private List<String> targets(String topic, Send send, List<String> path, boolean exclusive) {
        return diverts.values().stream()
                .filter(divert -> divert.get(DivertAttributes.ENABLED)
                        && divert.get(DivertAttributes.EXCLUSIVE) == exclusive
                        && divert.get(DivertAttributes.SOURCE_TOPIC).equals(topic)
                        && selects(divert.get(DivertAttributes.SELECTOR), send))
                .map(divert -> divert.get(DivertAttributes.TARGET_TOPIC))
                .filter(target -> exists(target) && !path.contains(target))
                .toList();
    }

    boolean exists(String topic) {
        TopicName name = TopicName.of(topic);
        return !name.isQueueTopic() || ledger.endpoint(name.queueName()).isPresent();
    }
}
