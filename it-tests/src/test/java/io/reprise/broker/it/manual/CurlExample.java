package io.reprise.broker.it.manual;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * A curl command from a page of {@code docs/}. Only the options that the pages use are supported.
 *
 * @param user the user name, without the password
 * @param headers alternating names and values
 * @param capturedField the response field that later commands use; empty if none
 * @param expected the excerpt of the response that the page shows; empty if none
 */
record CurlExample(
        String line,
        String verb,
        String address,
        String user,
        List<String> headers,
        String body,
        String capturedField,
        String expected)
        implements Example {
    static CurlExample of(String line, List<String> words) {
        String verb = "";
        String address = "";
        String user = "";
        String body = "";
        boolean hasContentType = false;
        List<String> headers = new ArrayList<>();
        for (Iterator<String> arguments = words.subList(1, words.size()).iterator(); arguments.hasNext(); ) {
            String word = arguments.next();
            switch (word) {
                case "-s", "-N" -> {}
                case "-X" -> verb = arguments.next();
                case "-u" -> user = arguments.next().split(":")[0];
                case "-d" -> body = arguments.next();
                case "-H" -> {
                    String[] header = arguments.next().split(":", 2);
                    headers.add(header[0]);
                    headers.add(header[1].trim());
                    hasContentType |= header[0].equals("Content-Type");
                }
                default -> address = address(line, word, address);
            }
        }
        if (!body.isEmpty() && !hasContentType) {
            headers.addAll(List.of("Content-Type", "application/x-www-form-urlencoded"));
        }
        String method = !verb.isEmpty() ? verb : body.isEmpty() ? "GET" : "POST";
        return new CurlExample(line, method, address, user, headers, body, "", "");
    }

    private static String address(String line, String word, String previousAddress) {
        if (word.startsWith("-") || !previousAddress.isEmpty()) {
            throw new AssertionError("'" + word + "' is not understood in: " + line);
        }
        return word;
    }

    /** Returns a copy that captures a field of its response for later commands. */
    CurlExample capturing(String field) {
        return new CurlExample(line, verb, address, user, headers, body, field, expected);
    }

    @Override
    public CurlExample expecting(String excerpt) {
        return new CurlExample(line, verb, address, user, headers, body, capturedField, excerpt);
    }

    /** Returns the placeholder that later commands use for a captured field. */
    static String placeholder(String field) {
        return "{" + field + "}";
    }

    /** Returns the address, with placeholders replaced by the values captured from earlier responses. */
    String address(Map<String, String> captured) {
        String resolved = address;
        for (Map.Entry<String, String> field : captured.entrySet()) {
            resolved = resolved.replace(placeholder(field.getKey()), field.getValue());
        }
        return resolved;
    }

    @Override
    public boolean onlyReads() {
        return verb.equals("GET");
    }

    @Override
    public boolean creates() {
        return verb.equals("POST") && address.contains("/SEMP/v2/config/");
    }

    boolean isStream() {
        return address.contains("/rest/subscribe");
    }

    @Override
    public String toString() {
        return line;
    }
}
