package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.fixture.ScriptedBean.Result;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The messages of a bean, and which of its calls fail. A call's result does not depend on other calls, so two runs meet the same faults.
 *
 * @param limit the queue's delivery limit
 * @param groups the number of message groups; 0 for a queue without order
 */
record FailingWorkload(long seed, Fault fault, Load load, int sessions, int groups, int limit) {
    enum Kind {
        /** Single calls fail at random. */
        CALLS,
        /** All calls fail during random periods. */
        PERIODS,
        /** The service is down for some of the good messages. */
        TENANT,
        POISON,
        /** The first messages are poison. */
        POISON_FIRST
    }

    /**
     * @param burst how many neighbouring messages, or seconds of a period, fail together
     * @param named whether good messages fail with an outage exception
     * @param millis how long a failing call takes
     */
    record Fault(Kind kind, int percent, int burst, boolean named, int millis) {}

    /**
     * @param gapMillis the time between two messages; 0 for a backlog
     * @param callMillis how long a successful call takes
     */
    record Load(int messages, int gapMillis, int callMillis) {}

    static FailingWorkload draw(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Fault fault = new Fault(
                Kind.values()[random.nextInt(Kind.values().length)],
                pick(random, 2, 10, 33, 50, 80),
                pick(random, 1, 5, 20),
                random.nextBoolean(),
                pick(random, 50, 50, 2_000));
        Load load = new Load(300, pick(random, 0, 500), pick(random, 50, 500));
        return new FailingWorkload(
                seed, fault, load, pick(random, 1, 3, 15), pick(random, 0, 0, 5, 100), pick(random, 5, 40));
    }

    private static int pick(Random random, int... values) {
        return values[random.nextInt(values.length)];
    }

    /** @param call how many calls the message has had before */
    Result resultOf(int message, int call, long elapsedMillis) {
        boolean fails = switch (fault.kind) {
            case CALLS -> isHit(message / fault.burst + 100_000L * call);
            case PERIODS -> isHit(elapsedMillis / 1_000 / fault.burst);
            case TENANT -> isHit(groups == 0 ? message / fault.burst : groupOf(message));
            case POISON, POISON_FIRST -> isPoison(message);
        };
        if (!fails) {
            return Result.SUCCESS;
        }
        return fault.named && !isPoison(message) ? Result.OUTAGE : Result.FAILURE;
    }

    boolean isPoison(int message) {
        return (fault.kind == Kind.POISON && isHit(message / fault.burst))
                || (fault.kind == Kind.POISON_FIRST && message < load.messages * fault.percent / 100);
    }

    /** Whether it lies in a region where pausing can fall behind back-off alone, as docs/redelivery.md says. */
    boolean resemblesTotalOutage() {
        int failingNeighbours = switch (fault.kind) {
            case POISON_FIRST -> load.messages * fault.percent / 100;
            case CALLS, POISON -> fault.burst;
            case PERIODS, TENANT -> 0;
        };
        return fault.percent >= 50 || (groups > 0 && failingNeighbours >= groups - 1);
    }

    int groupOf(int message) {
        return groups == 0 ? 0 : message % groups;
    }

    private boolean isHit(long subject) {
        return new SplittableRandom((seed << 32) + subject).nextInt(100) < fault.percent;
    }
}
