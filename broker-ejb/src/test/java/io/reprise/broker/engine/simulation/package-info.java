/**
 * A seeded simulation of the whole broker on the real engine; see docs/campaigns.md. A {@code Trace} is a list of {@code Step}s. Each
 * step acts on the {@code World} and records in the {@code Ledger} what the broker has promised. When the engine is idle again, the
 * {@code Invariant}s compare the broker with the ledger.
 */
package io.reprise.broker.engine.simulation;
