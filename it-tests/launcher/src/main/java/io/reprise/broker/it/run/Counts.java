package io.reprise.broker.it.run;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Collects the demonstration's actual and expected counts. Not thread-safe. */
final class Counts {

    private final List<Count> counts = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private boolean inOrder = true;
    private boolean failed;

    private record Count(String label, long counted, long expected) {
        String line() {
            return String.format("%-44s %9d  %9d", label, counted, expected);
        }
    }

    void add(String label, long counted, long expected) {
        counts.add(new Count(label, counted, expected));
    }

    void recordOrder(boolean asPublished) {
        inOrder &= asPublished;
    }

    void remark(String text) {
        remarks.add(text);
    }

    /** Records a failure other than a wrong count. */
    void fail(String text) {
        failed = true;
        remarks.add(text);
    }

    void print(PrintStream out) {
        out.println();
        out.println(String.format("%-44s %9s  %9s", "", "counted", "expected"));
        counts.forEach(count -> out.println(count.line()));
        out.println("every queue delivered in publish order: " + (inOrder ? "yes" : "NO"));
        remarks.forEach(out::println);
    }

    /** Returns whether nothing failed, all counts are as expected and all messages were in order. */
    boolean allMatch() {
        return !failed && inOrder && counts.stream().allMatch(count -> count.counted() == count.expected());
    }
}
