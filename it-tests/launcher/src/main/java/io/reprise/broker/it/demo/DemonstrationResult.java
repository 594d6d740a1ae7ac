package io.reprise.broker.it.demo;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The counts of one demonstration run.
 *
 * @param published the number of messages published, or -1 if publishing did not finish
 * @param all the number received from the queue of all events
 * @param strong the number received from the queue of strong earthquakes
 * @param inOrder whether each queue delivered its messages in publish order
 * @param ofEarlierRuns the number of messages that an interrupted earlier run left on the queues
 */
public record DemonstrationResult(int published, int all, int strong, boolean inOrder, int ofEarlierRuns) {

    private static final Pattern LINE =
            Pattern.compile("result: published=(-?\\d+) all=(\\d+) strong=(\\d+) inOrder=(\\w+) ofEarlierRuns=(\\d+)");

    /** The number of events in the data set. {@link #STRONG} of them are earthquakes of magnitude 5 or more. */
    public static final int EVENTS = 1_707;

    public static final int STRONG = 39;

    public static boolean isResult(String line) {
        return LINE.matcher(line).matches();
    }

    public static DemonstrationResult parse(String line) {
        Matcher matcher = LINE.matcher(line);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("No result: " + line);
        }
        return new DemonstrationResult(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3)),
                Boolean.parseBoolean(matcher.group(4)),
                Integer.parseInt(matcher.group(5)));
    }

    public String line() {
        return "result: published=" + published + " all=" + all + " strong=" + strong + " inOrder=" + inOrder
                + " ofEarlierRuns=" + ofEarlierRuns;
    }

    /** Returns whether every event was published, and each queue delivered exactly its matching events in order. */
    public boolean matches() {
        return published == EVENTS && all == EVENTS && strong == STRONG && inOrder;
    }
}
