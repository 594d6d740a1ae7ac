package io.reprise.broker.it.release;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A setting as a release's manual describes it: one line of {@link Baseline#SETTINGS}.
 *
 * @param scope {@link #SYSTEM}, {@link #ACTIVATION}, or the management API's collection of the objects that have the attribute
 */
record Setting(String scope, String name, String defaultValue, String allowed) {
    static final String SYSTEM = "system";
    static final String ACTIVATION = "activation";

    private static final Pattern RANGE = Pattern.compile("(?:(\\w+), )?(\\d++)–(\\d++)(?! characters).*");

    static Setting parse(String line) {
        String[] fields = line.split("\t", -1);
        return new Setting(fields[0], fields[1], fields[2], fields[3]);
    }

    String line() {
        return String.join("\t", scope, name, defaultValue, allowed);
    }

    /** Returns both ends of its range and each of its choices; nothing for free text. */
    List<String> samples() {
        Matcher range = RANGE.matcher(allowed);
        if (!range.matches()) {
            return allowed.matches("[\\w.-]+(, [\\w.-]+)+") ? List.of(allowed.split(", ")) : List.of();
        }
        List<String> samples = new ArrayList<>(List.of(range.group(2), range.group(3)));
        if (range.group(1) != null) {
            samples.add(range.group(1));
        }
        return samples;
    }
}
