package io.reprise.broker.it.demo;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The counts of the messages that {@link LateJoiner} received.
 *
 * @param received the number of messages from this run
 * @param inOrder whether they arrived in publish order
 * @param ofEarlierRuns the number of messages that the log had kept from earlier runs
 */
public record LateResult(int received, boolean inOrder, int ofEarlierRuns) {

    private static final Pattern LINE = Pattern.compile("result: received=(\\d+) inOrder=(\\w+) ofEarlierRuns=(\\d+)");

    public static LateResult parse(String line) {
        Matcher matcher = LINE.matcher(line);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("No result: " + line);
        }
        return new LateResult(
                Integer.parseInt(matcher.group(1)),
                Boolean.parseBoolean(matcher.group(2)),
                Integer.parseInt(matcher.group(3)));
    }

    public String line() {
        return "result: received=" + received + " inOrder=" + inOrder + " ofEarlierRuns=" + ofEarlierRuns;
    }
}
