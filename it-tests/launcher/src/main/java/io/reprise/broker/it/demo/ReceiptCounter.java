package io.reprise.broker.it.demo;

import java.util.HashMap;
import java.util.Map;

/** Counts a run's receipts, and checks that each queue delivered them in publish order. Not thread-safe. */
final class ReceiptCounter {

    private final String run;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Map<String, Integer> lastNumbers = new HashMap<>();
    private boolean inOrder = true;
    private int ofEarlierRuns;

    ReceiptCounter(String run) {
        this.run = run;
    }

    /** Counts a receipt, and returns whether it belongs to this run. Those of earlier runs are counted apart. */
    boolean add(Receipt receipt) {
        if (!receipt.run().equals(run)) {
            ofEarlierRuns++;
            return false;
        }
        counts.merge(receipt.queue(), 1, Integer::sum);
        Integer last = lastNumbers.put(receipt.queue(), receipt.number());
        inOrder &= last == null || last < receipt.number();
        return true;
    }

    int countFor(String queue) {
        return counts.getOrDefault(queue, 0);
    }

    boolean inOrder() {
        return inOrder;
    }

    int ofEarlierRuns() {
        return ofEarlierRuns;
    }
}
