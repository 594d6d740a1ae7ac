package io.reprise.broker.it.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the {@code sh} blocks of a Markdown page. Variables and functions last until the end of the page. A {@code json} block
 * directly after a {@code sh} block is an excerpt of the last call's response. A {@code text} block there is the output of the last
 * {@code reprise} command. Exports are skipped, because the test provides the command and its login.
 */
final class PageExamples {
    private static final Pattern BLOCK = Pattern.compile(
            "^ *```sh\\n(.*?)^ *```(?:\\s+```(json|text)\\n(.*?)^ *```)?", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern ASSIGNMENT = Pattern.compile("([A-Z]+)=(.*)");
    private static final Pattern CAPTURE = Pattern.compile("([A-Z]+)=\\$\\((.*) \\| jq -e?r (?:\\.data)?\\.(\\w+)\\)");
    private static final Pattern FUNCTION = Pattern.compile("(\\w+)\\(\\) \\{ (.*) \"\\$@\"; }");

    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> functions = new HashMap<>();

    /** Starts with the shell set-up that all pages assume. */
    private PageExamples() {
        calls(ManualPage.named("management-api.md").commands("api() {"));
    }

    /** Returns the calls of each block that has any. The path is relative to the repository root. */
    static List<List<Example>> of(String page) {
        return from(page, "");
    }

    /** As {@link #of}, from a heading to the end of the page. */
    static List<List<Example>> from(String page, String heading) {
        String text = text(page);
        PageExamples examples = new PageExamples();
        List<List<Example>> blocks = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(text.substring(text.indexOf(heading))); block.find(); ) {
            List<Example> calls = examples.calls(block.group(1));
            int last = calls.size() - 1;
            if ("json".equals(block.group(2))
                    || (block.group(2) != null && calls.get(last) instanceof CommandExample)) {
                calls.set(last, calls.get(last).expecting(block.group(3)));
            }
            if (!calls.isEmpty()) {
                blocks.add(calls);
            }
        }
        return blocks;
    }

    private static String text(String page) {
        try {
            return Files.readString(Path.of("..", page));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private List<Example> calls(String block) {
        List<Example> calls = new ArrayList<>();
        for (String line : lines(block)) {
            Matcher capture = CAPTURE.matcher(line);
            Matcher assignment = ASSIGNMENT.matcher(line);
            Matcher function = FUNCTION.matcher(line);
            if (capture.matches()) {
                calls.add(call(capture.group(2)).capturing(capture.group(3)));
                variables.put(capture.group(1), CurlExample.placeholder(capture.group(3)));
            } else if (assignment.matches()) {
                variables.put(assignment.group(1), String.join(" ", ShellWords.of(assignment.group(2), variables)));
            } else if (function.matches()) {
                functions.put(function.group(1), function.group(2));
            } else if (line.startsWith("reprise ")) {
                List<String> words = ShellWords.of(line, variables);
                calls.add(new CommandExample(line, words.subList(1, words.size()), ""));
            } else if (!line.isEmpty()
                    && !line.startsWith("#")
                    && !line.startsWith("export ")
                    && !line.equals("set -o pipefail")) {
                calls.add(call(line));
            }
        }
        return calls;
    }

    /** Splits a block into commands. A command continues after a backslash, and while a single quote is open. */
    private static List<String> lines(String block) {
        List<String> lines = new ArrayList<>();
        String unfinished = "";
        for (String line : block.replaceAll("\\\\\\n", " ").lines().toList()) {
            String command = unfinished + line.strip();
            boolean closed = command.chars().filter(c -> c == '\'').count() % 2 == 0;
            unfinished = closed ? "" : command;
            if (closed) {
                lines.add(command);
            }
        }
        return lines;
    }

    private CurlExample call(String line) {
        String command = line.split(" ", 2)[0];
        String expanded = functions.getOrDefault(command, command) + line.substring(command.length());
        List<String> words = ShellWords.of(expanded, variables);
        if (!words.get(0).equals("curl")) {
            throw new AssertionError("no call of curl, so it can't be tried: " + line);
        }
        return CurlExample.of(line, words);
    }
}
