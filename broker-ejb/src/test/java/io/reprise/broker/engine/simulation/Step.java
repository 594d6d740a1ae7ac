package io.reprise.broker.engine.simulation;

/**
 * One action of a client, an administrator or the environment. A step does nothing if it does not apply, for example because its consumer
 * is not bound, so any part of a trace is a valid trace.
 */
interface Step {
    void apply(World world);
}
