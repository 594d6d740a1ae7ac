package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.TextFile;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a hand-edited {@code reprise.properties} file. Given the file directly, WildFly's CLI would keep a byte order
 * mark and trailing spaces, and drop backslashes. Errors never quote a value, because it may be a password.
 */
final class SetupProperties {
    private static final Pattern ENTRY = Pattern.compile("([^\\s=:]+)\\s*[=:][ \\t]*(.*)", Pattern.DOTALL);

    /** Matches the escapes that {@link Properties#store} writes, which generated files contain. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([\\\\:=#! ])|u(\\p{XDigit}{4}))");

    private static final Pattern COMMENT = Pattern.compile("\\h#");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

    private final String fileName;
    private final Set<String> knownKeys;
    private final Map<String, String> values = new LinkedHashMap<>();
    private int lineNumber;

    private SetupProperties(String fileName, Set<String> knownKeys) {
        this.fileName = fileName;
        this.knownKeys = knownKeys;
    }

    /** Returns the values by key. A key must be known, unless a value refers to it. */
    static Map<String, String> parse(String fileName, byte[] content, Set<String> knownKeys) {
        SetupProperties reader = new SetupProperties(fileName, knownKeys);
        String text = TextFile.decode(fileName, content);
        text.lines().forEach(line -> reader.read(line, text));
        return reader.values;
    }

    private void read(String rawLine, String text) {
        lineNumber++;
        String line = rawLine.replaceFirst("^[\\uFEFF\\h]+", "");
        if (line.isBlank() || line.startsWith("#") || line.startsWith("!")) {
            return;
        }
        Matcher entry = ENTRY.matcher(line);
        if (!entry.matches()) {
            throw refusal("expected key=value.");
        }
        String key = entry.group(1);
        if (key.toLowerCase(Locale.ROOT).startsWith("reprise.") && !knownKeys.contains(key)) {
            throw refusal("no script reads the key " + key + ". Check its spelling.");
        }
        if (!knownKeys.contains(key) && !text.contains("${" + key + "}") && !text.contains("${" + key + ":")) {
            throw refusal("the key does not start with \"reprise.\", and nothing refers to it. Check its spelling.");
        }
        if (COMMENT.matcher(entry.group(2)).find()) {
            throw refusal(
                    key
                            + " is followed by a comment, or has a space before #. Move the comment, or pass the value as ${env.NAME}.");
        }
        if (INVISIBLE.matcher(line).find()) {
            throw refusal(key + " has an invisible character. Type the line again.");
        }
        String value = key.toLowerCase(Locale.ROOT).endsWith("password")
                ? password(key, entry.group(2))
                : setting(key, entry.group(2));
        String earlier = values.put(key, value);
        if (earlier != null && !earlier.equals(value)) {
            throw refusal(key + " already has another value. Remove one of the two lines.");
        }
    }

    private String setting(String key, String text) {
        String value = text.replaceAll("^\\h+|\\h+$", "");
        if (value.endsWith("\\")) {
            throw refusal(key + " ends with a backslash. Write the value on one line.");
        }
        return ESCAPE.matcher(isQuoted(value) ? value.substring(1, value.length() - 1) : value)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) != null
                                ? escape.group(1)
                                : Character.toString(Integer.parseInt(escape.group(2), 16))));
    }

    /** Rejects an ambiguous password instead of trimming or unquoting it, because a password may contain any character. */
    private String password(String key, String value) {
        String remedy = " Correct it, or pass the password as ${env.NAME}.";
        if (!value.equals(value.replaceFirst("\\h$", ""))) {
            throw refusal(key + " ends with white space, which may or may not be part of it." + remedy);
        }
        if (value.matches("\\h.*")) {
            throw refusal(key + " starts with white space, which may or may not be part of it." + remedy);
        }
        if (isQuoted(value)) {
            throw refusal(key + " is in quotes, which may or may not be part of it." + remedy);
        }
        if (ESCAPE.matcher(value).find() || value.endsWith("\\")) {
            throw refusal(key + " has a backslash that may or may not be an escape." + remedy);
        }
        return value;
    }

    private static boolean isQuoted(String value) {
        return value.matches("\".*\"|'.*'|“.*”");
    }

    private CommandFailure refusal(String reason) {
        return ExitCode.USAGE.failure(fileName + ", line " + lineNumber + ": " + reason);
    }
}
