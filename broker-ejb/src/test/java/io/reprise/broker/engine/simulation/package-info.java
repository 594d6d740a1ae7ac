/**
 * A seeded simulation of the whole broker on the real engine; see docs/design/campaigns.md.
 *
 * <p>A {@code Trace} is a list of {@code Step}s. Each step acts on the {@code World} and records the expected result in
 * the {@code Ledger}. When the engine is idle again, the {@code Invariant}s compare the broker with the ledger.
 */
package io.reprise.broker.engine.simulation;
