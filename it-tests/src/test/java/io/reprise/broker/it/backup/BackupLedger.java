package io.reprise.broker.it.backup;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Records the sends and acknowledgements that clients began, and those that the broker confirmed. Thread-safe. */
final class BackupLedger {
    final Set<String> attempted = ConcurrentHashMap.newKeySet();
    final Set<String> stored = ConcurrentHashMap.newKeySet();
    final Set<String> received = ConcurrentHashMap.newKeySet();
    final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    /** A copy of the ledger at one point in time. */
    record LedgerSnapshot(Set<String> attempted, Set<String> stored, Set<String> received, Set<String> acknowledged) {}

    /**
     * Copies the confirmed sets before the begun sets, so that a snapshot never has a confirmation without its attempt.
     */
    LedgerSnapshot snapshot() {
        Set<String> acknowledgedNow = new TreeSet<>(acknowledged);
        Set<String> storedNow = new TreeSet<>(stored);
        return new LedgerSnapshot(new TreeSet<>(attempted), storedNow, new TreeSet<>(received), acknowledgedNow);
    }
}
