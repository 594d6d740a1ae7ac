package io.reprise.broker.engine.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps of a trace in which the service behind a bean stops and starts. {@link OutageLedger} checks them. */
final class OutageSteps {
    private static final int STEPS = 150;

    private OutageSteps() {}

    static List<Step> draw(long seed) {
        RandomChoices choices = new RandomChoices(seed);
        String type = choices.pick("plain", "plain", "exclusive", "grouped", "partitioned");
        String selector = !type.equals("partitioned") && choices.uses("selector") ? "JMSPriority > 0" : "";
        Deploy deploy = new Deploy(
                type, choices.pick(1, 1, 2, 3), choices.pick(1, 3, 15), selector, choices.uses("named outages"));
        List<Step> steps = new ArrayList<>(List.of(deploy));
        while (steps.size() < STEPS) {
            steps.add(drawStep(choices, choices.below(deploy.nodes())));
        }
        steps.add(new Recover());
        return steps;
    }

    private static Step drawStep(RandomChoices choices, int node) {
        if (choices.sometimes("faults", 2)) {
            return new Restart(choices.pick(Deployment.Fault.CRASH, Deployment.Fault.RESTART));
        }
        if (choices.percent(4)) {
            return new Service(choices.percent(50));
        }
        return switch (choices.below(7)) {
            case 0 ->
                new Publish(choices.pick("a", "b", "c")
                        + choices.nextNumber()
                        + (choices.sometimes("poison", 20) ? "!" : ""));
            case 1 -> new TimeSteps.Advance(choices.pick(1_000, 59_999, 60_000), choices.percent(30));
            case 2, 3 -> new Start(node);
            default -> new Finish(node, choices.below(15), choices.sometimes("xa", 50));
        };
    }

    /** @param named whether the bean reports the outage as one */
    record Deploy(String type, int nodes, int sessions, String selector, boolean named) implements Step {
        @Override
        public void apply(World world) {
            world.outage = Optional.of(new OutageLedger(world, this));
        }
    }

    /** A text that ends in {@code !} is poison. */
    record Publish(String text) implements Step {
        @Override
        public void apply(World world) {
            world.outage.ifPresent(ledger -> ledger.publish(text));
        }
    }

    record Service(boolean up) implements Step {
        @Override
        public void apply(World world) {
            world.outage.ifPresent(ledger -> ledger.serviceUp = up);
        }
    }

    record Start(int node) implements Step {
        @Override
        public void apply(World world) {
            world.outage.ifPresent(ledger -> ledger.start(node));
        }
    }

    record Finish(int node, int index, boolean twoPhase) implements Step {
        @Override
        public void apply(World world) {
            world.outage.ifPresent(ledger -> ledger.finish(node, index, twoPhase));
        }
    }

    record Restart(Deployment.Fault fault) implements Step {
        @Override
        public void apply(World world) {
            world.outage.ifPresent(ledger -> ledger.restartOwner(fault));
        }
    }

    record Recover() implements Step {
        @Override
        public void apply(World world) {
            world.outage.ifPresent(OutageLedger::recover);
        }
    }
}
