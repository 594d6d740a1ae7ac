package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A command's output as a page shows it. An ellipsis stands for any text, and the amount of white space does not matter. */
public record ShownOutput(String text) {
    public void assertMatches(String printed, String commands) {
        String pattern =
                Stream.of(oneLine(text).split(" ?… ?", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        assertThat(oneLine(printed)).as(commands).matches(pattern);
    }

    private static String oneLine(String lines) {
        return lines.strip().replaceAll("\\s+", " ");
    }
}
