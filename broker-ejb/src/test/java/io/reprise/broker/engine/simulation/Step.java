package io.reprise.broker.engine.simulation;

import java.util.List;

/**
 * One action of a client, an administrator or the environment. A step does nothing if it does not apply, for example because its consumer
 * is not bound, so any part of a trace is a valid trace.
 */
interface Step {
    void apply(World world);

    /** Steps that are drawn together, because chance rarely lines them up. A trace lists and checks them one by one. */
    record Series(List<Step> steps) implements Step {
        @Override
        public void apply(World world) {
            steps.forEach(step -> step.apply(world));
        }
    }
}
