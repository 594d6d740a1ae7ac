package io.reprise.broker.it.adapter.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the messages of a {@link LiveSequenceBean} as they arrive, for gaps, duplicates and reordering. Thread-safe. */
public final class LiveSequenceChecker {
    private static final Map<String, Stream> STREAMS = new TreeMap<>();

    private LiveSequenceChecker() {}

    private static final class Stream {
        private long last;
        private long snapshots;
        private long recovered;
        private long updates;
        private final List<String> faults = new ArrayList<>();

        void record(String type, long number, boolean gapless) {
            boolean snapshot = type.equals("SNAPSHOT");
            boolean follows = gapless ? number == last + 1 : number > last;
            if (last > 0 && !(snapshot ? number >= last : follows)) {
                faults.add(type + " " + number + " after " + last);
            }
            last = number;
            switch (type) {
                case "SNAPSHOT" -> snapshots++;
                case "RECOVERED" -> recovered++;
                default -> updates++;
            }
        }

        @Override
        public String toString() {
            return last + " " + snapshots + " " + recovered + " " + updates + " " + faults;
        }
    }

    /**
     * @param gapless whether each number must be exactly one more than the previous number
     */
    static synchronized void record(String subject, String type, long number, boolean gapless) {
        STREAMS.computeIfAbsent(subject, unused -> new Stream()).record(type, number, gapless);
    }

    /**
     * Returns one line per subject: its name, the last number, the counts of snapshots, recovered messages and updates,
     * and the faults.
     */
    static synchronized String report() {
        StringBuilder report = new StringBuilder();
        STREAMS.forEach((subject, stream) ->
                report.append(subject).append(' ').append(stream).append('\n'));
        return report.toString();
    }
}
