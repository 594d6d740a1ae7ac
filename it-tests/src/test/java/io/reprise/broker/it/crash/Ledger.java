package io.reprise.broker.it.crash;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks the publishers' acknowledged messages against the {@link EffectTable}, and keeps totals. */
final class Ledger {

    private final EffectDatabase database;
    private long acknowledged;
    private long unknown;
    private long unknownButProcessed;
    private long processed;
    private long repeated;
    private boolean usesLastResources = true;

    Ledger(EffectDatabase database) {
        this.database = database;
    }

    /** For a load that writes only through XA, where no repetition is allowed. */
    static Ledger withoutLastResources(EffectDatabase database) {
        Ledger ledger = new Ledger(database);
        ledger.usesLastResources = false;
        return ledger;
    }

    /** Asserts that each of the replayed messages, numbered from 1, was processed exactly once. */
    void checkReplayed(int count) throws SQLException {
        Map<Integer, Integer> countsByNumber = countRowsByNumber(Replayed.TOPIC, Replayed.STEP);
        assertThat(IntStream.rangeClosed(1, count).filter(number -> countsByNumber.getOrDefault(number, 0) != 1))
                .as("replayed messages that were missed or repeated")
                .isEmpty();
    }

    /** Asserts that the one-phase bean forwarded every third message exactly once. */
    void checkRelayed(String publisher) throws SQLException {
        checkForwarded(publisher, countRowsByNumber(publisher, Work.STEP).keySet(), Relayed.STEP);
    }

    /** Asserts that a publisher's transactions have left no row and no message. */
    void checkRolledBack(String publisher) throws SQLException {
        assertThat(countRowsByNumber(publisher, EffectTable.SENT))
                .as("rows that %s inserted", publisher)
                .isEmpty();
        assertThat(countRowsByNumber(publisher, Work.STEP))
                .as("messages of %s that arrived", publisher)
                .isEmpty();
    }

    private boolean mayRepeat(int number) {
        return usesLastResources && number % LoadMessage.LAST_RESOURCE_EVERY == 0;
    }

    /**
     * Asserts that every acknowledged message was processed once, that no unsent message was processed, that
     * transactions were atomic, and that every third message was forwarded once.
     */
    void check(String publisher) throws IOException, SQLException {
        int batch = Publishers.batch(publisher);
        AckRecord.SendOutcomes outcomes = AckRecord.read(publisher);
        Map<Integer, Integer> processedCounts = countRowsByNumber(publisher, Work.STEP);

        Set<Integer> missing = new TreeSet<>(outcomes.acknowledged());
        missing.removeAll(processedCounts.keySet());
        assertThat(missing)
                .as("acknowledged messages of %s that are missing", publisher)
                .isEmpty();

        assertThat(outcomes.rolledBack().stream().filter(processedCounts::containsKey))
                .as("messages of %s that arrived although their transaction was rolled back", publisher)
                .isEmpty();

        Set<Integer> unsent = new TreeSet<>(processedCounts.keySet());
        unsent.removeAll(outcomes.acknowledged());
        unsent.removeAll(outcomes.unknown());
        assertThat(unsent).as("messages of %s that nobody sent", publisher).isEmpty();

        checkDuplicates(publisher, processedCounts);
        checkAtomic(publisher, processedCounts.keySet(), batch);
        checkForwarded(publisher, processedCounts.keySet(), Next.STEP);
        if (LoadPublisher.inserts(publisher)) {
            checkInserted(publisher, processedCounts.keySet());
        }
        acknowledged += outcomes.acknowledged().size();
        unknown += outcomes.unknown().size();
        unknownButProcessed +=
                outcomes.unknown().stream().filter(processedCounts::containsKey).count();
        processed += processedCounts.size();
    }

    /**
     * Asserts that no message was processed twice, unless the database was the last resource. A last resource has no
     * prepared state, so a kill between its commit and the transaction manager's decision repeats the message.
     */
    private void checkDuplicates(String publisher, Map<Integer, Integer> processedCounts) {
        Set<Integer> duplicates = processedCounts.entrySet().stream()
                .filter(entry -> entry.getValue() > 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
        repeated += duplicates.size();
        duplicates.removeIf(this::mayRepeat);
        assertThat(duplicates)
                .as("messages of %s that were done twice", publisher)
                .isEmpty();
    }

    private void checkInserted(String publisher, Set<Integer> processedNumbers) throws SQLException {
        assertThat(countRowsByNumber(publisher, EffectTable.SENT))
                .as("rows that %s inserted with its messages", publisher)
                .isEqualTo(processedNumbers.stream().collect(Collectors.toMap(number -> number, number -> 1)));
    }

    private static void checkAtomic(String publisher, Set<Integer> numbers, int batch) {
        Map<Integer, Long> transactionSizes =
                numbers.stream().collect(Collectors.groupingBy(n -> (n - 1) / batch, Collectors.counting()));
        assertThat(transactionSizes)
                .as("transactions of %s", publisher)
                .allSatisfy((transaction, size) -> assertThat(size).isEqualTo(batch));
    }

    private void checkForwarded(String publisher, Set<Integer> numbers, String step) throws SQLException {
        Map<Integer, Integer> forwardedCounts = countRowsByNumber(publisher, step);
        Set<Integer> expected =
                numbers.stream().filter(number -> number % 3 == 0).collect(Collectors.toCollection(TreeSet::new));
        assertThat(forwardedCounts.keySet())
                .as("messages of %s that were sent on", publisher)
                .containsExactlyInAnyOrderElementsOf(expected);
        Set<Integer> duplicates = forwardedCounts.entrySet().stream()
                .filter(entry -> entry.getValue() > 1)
                .map(Map.Entry::getKey)
                .filter(number -> !mayRepeat(number))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(duplicates)
                .as("messages of %s that were sent on twice", publisher)
                .isEmpty();
    }

    /** Returns the totals for the manual, and asserts that they add up. */
    String summary() {
        assertThat(processed)
                .as("processed messages, of %d confirmed sends and %d with an unknown outcome", acknowledged, unknown)
                .isEqualTo(acknowledged + unknownButProcessed);
        String totals = format(
                "%,d sends were confirmed. %,d had an unknown outcome, and %,d of those arrived."
                        + " %,d were processed: 0 lost, 0 twice",
                acknowledged, unknown, unknownButProcessed, processed);
        return totals
                + (usesLastResources ? format(" with XA, and %,d twice with a non-XA last resource.", repeated) : ".");
    }

    private Map<Integer, Integer> countRowsByNumber(String publisher, String step) throws SQLException {
        Map<Integer, Integer> countsByNumber = new TreeMap<>();
        try (Connection connection = database.connect();
                PreparedStatement select = connection.prepareStatement(
                        "SELECT number, COUNT(*) FROM effect WHERE publisher = ? AND step = ? GROUP BY number")) {
            select.setString(1, publisher);
            select.setString(2, step);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    countsByNumber.put(rows.getInt(1), rows.getInt(2));
                }
            }
        }
        return countsByNumber;
    }
}
