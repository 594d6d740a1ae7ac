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
        String taken,
        String expected) {
    static CurlExample of(String line, List<String> words) {
        String verb = "";
        String address = "";
        String user = "";
        String body = "";
        boolean typed = false;
        List<String> headers = new ArrayList<>();
        for (Iterator<String> rest = words.subList(1, words.size()).iterator(); rest.hasNext(); ) {
            String word = rest.next();
            switch (word) {
                case "-s", "-N" -> {}
                case "-X" -> verb = rest.next();
                case "-u" -> user = rest.next().split(":")[0];
                case "-d" -> body = rest.next();
                case "-H" -> {
                    String[] header = rest.next().split(":", 2);
                    headers.add(header[0]);
                    headers.add(header[1].trim());
                    typed |= header[0].equals("Content-Type");
                }
                default -> address = address(line, word, address);
            }
        }
        if (!body.isEmpty() && !typed) {
            headers.addAll(List.of("Content-Type", "application/x-www-form-urlencoded"));
        }
        String sent = !verb.isEmpty() ? verb : body.isEmpty() ? "GET" : "POST";
        return new CurlExample(line, sent, address, user, headers, body, "", "");
    }

    private static String address(String line, String word, String before) {
        if (word.startsWith("-") || !before.isEmpty()) {
            throw new AssertionError("'" + word + "' is not understood in: " + line);
        }
        return word;
    }

    /** Returns a copy that captures a field of its response for later commands. */
    CurlExample taking(String field) {
        return new CurlExample(line, verb, address, user, headers, body, field, expected);
    }

    CurlExample expecting(String excerpt) {
        return new CurlExample(line, verb, address, user, headers, body, taken, excerpt);
    }

    /** Returns the placeholder that later commands use for a captured field. */
    static String placeOf(String field) {
        return "{" + field + "}";
    }

    /** Returns the address, with placeholders replaced by the values captured from earlier responses. */
    String address(Map<String, String> known) {
        String whole = address;
        for (Map.Entry<String, String> field : known.entrySet()) {
            whole = whole.replace(placeOf(field.getKey()), field.getValue());
        }
        return whole;
    }

    boolean creates() {
        return verb.equals("POST") && address.contains("/SEMP/v2/config/");
    }

    /** Returns whether the command creates a consumer. */
    boolean consumes() {
        return address.endsWith("/consumers");
    }

    boolean isStream() {
        return address.contains("/rest/subscribe");
    }

    @Override
    public String toString() {
        return line;
    }
}
