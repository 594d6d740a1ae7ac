package io.reprise.broker.engine.simulation;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The random choices of one trace. Each trace uses a random subset of the features, because a run that uses all of them
 * at once rarely builds up the state in which two of them interact.
 */
final class RandomChoices {
    static final int CONSUMER_SLOTS = 4;
    static final String TOPIC_ENDPOINT = "c";

    private final SplittableRandom random;
    private final Map<String, Boolean> features = new HashMap<>();
    private final List<String> endpoints;
    private final int slots;
    private int lastNumber;

    RandomChoices(long seed) {
        random = new SplittableRandom(seed);
        endpoints = List.of("a", "b", TOPIC_ENDPOINT).subList(0, pick(1, 1, 2, 3));
        slots = 1 + below(CONSUMER_SLOTS);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean percent(int chance) {
        return below(100) < chance;
    }

    @SafeVarargs
    final <T> T pick(T... choices) {
        return choices[below(choices.length)];
    }

    <T> T oneOf(Collection<T> choices) {
        return List.copyOf(choices).get(below(choices.size()));
    }

    /** Whether this trace uses the feature at all. */
    boolean uses(String feature) {
        return features.computeIfAbsent(feature, name -> random.nextBoolean());
    }

    /** True with the given chance if this trace uses the feature, and otherwise never. */
    boolean sometimes(String feature, int chance) {
        return uses(feature) && percent(chance);
    }

    /** Returns a number that is unique in the trace. */
    int nextNumber() {
        return ++lastNumber;
    }

    /** Returns the endpoints that subscribe to topics. */
    List<String> endpoints() {
        return endpoints;
    }

    String endpoint() {
        return endpoints.get(below(endpoints.size()));
    }

    String deadMessageQueue() {
        return pick(Ledger.DEAD, Ledger.DEAD, Ledger.PARK);
    }

    String anyEndpoint() {
        return sometimes("dead message queues", 30) ? deadMessageQueue() : endpoint();
    }

    int slots() {
        return slots;
    }

    int slot() {
        return below(slots);
    }

    int node() {
        return below(ThreeNodes.SIZE);
    }

    boolean restricted() {
        return sometimes("access rules", 60);
    }

    List<Send> sends(int count) {
        return Stream.generate(() -> Send.draw(this)).limit(count).toList();
    }
}
