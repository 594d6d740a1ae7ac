package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The steps of {@link TestBroker#rehearseRecovery} after the backup and the traffic.
 *
 * @param ignored names of the form {@code table} or {@code table.column}, in any case
 */
record Rehearsal(BrokerDriver driver, RestorableDatabase database, List<String> ignored) {
    static final String POINT = "rehearsal";

    private static final System.Logger LOG = System.getLogger(Rehearsal.class.getName());
    private static final String USUAL_CAUSES =
            "Look for generated keys, the clock, random numbers, and rows that are written without a message, by a timer or at deployment. Check that deployment does not recreate the tables.";

    void recoverAndCompare(int batchSize) {
        driver.awaitProcessed(POINT, TestBroker.DEFAULT_TIMEOUT);
        Map<String, TableRows> original = TableRows.readAll(database);
        requireKnownNames(original.values());
        Optional<String> requests = describeRequests();
        requests.ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        long id = driver.beginRecovery(POINT, List.of(), List.of(), TestBroker.RESTART_TIMEOUT);
        database.restore();
        List<String> findings = new ArrayList<>();
        try {
            driver.finishRecovery(id, true, batchSize, TestBroker.RESTART_TIMEOUT);
        } catch (IllegalStateException unfinished) {
            findings.add(String.valueOf(unfinished.getMessage()).strip());
        }
        findings.addAll(0, TableRows.differences(original, TableRows.readAll(database), this::isIgnored));
        if (!findings.isEmpty()) {
            throw new AssertionError(
                    "The recovery did not reproduce the original work:\n  " + String.join("\n  ", findings) + "\n"
                            + requests.map(warning -> warning + "\nIf that is not the cause: ")
                                    .orElse("") + USUAL_CAUSES);
        }
    }

    /** They are no reason to refuse, because their sender can be the test itself. */
    private Optional<String> describeRequests() {
        return driver.describeRequests(POINT).stream()
                .reduce((first, second) -> first + " " + second)
                .map(text -> text + " In a test, call broker.withoutQueues(name).rehearseRecovery.");
    }

    private boolean isIgnored(String name) {
        return ignored.stream().anyMatch(name::equalsIgnoreCase);
    }

    private void requireKnownNames(Collection<TableRows> tables) {
        if (tables.isEmpty()) {
            throw new IllegalStateException("The database's schema has no tables to compare");
        }
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (TableRows rows : tables) {
            known.add(rows.table());
            rows.columns().forEach(column -> known.add(rows.table() + "." + column));
        }
        for (String name : ignored) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "Cannot ignore '" + name + "'; allowed: " + String.join(", ", known));
            }
        }
    }
}
