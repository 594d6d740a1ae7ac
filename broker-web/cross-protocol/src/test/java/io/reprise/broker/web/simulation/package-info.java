/**
 * A simulation of concurrent clients of every protocol, on real listeners and MariaDB; see docs/design/campaigns.md.
 *
 * <p>In a {@code Round}, each {@code Client} records what it was told in the {@code ClientLedger}, while the {@code Operator} and the
 * {@code Faults} interfere. When the endpoints are drained, the {@code Audit} compares that ledger with the broker's message history.
 */
package io.reprise.broker.web.simulation;
