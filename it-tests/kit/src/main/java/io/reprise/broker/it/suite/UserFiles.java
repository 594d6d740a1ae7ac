package io.reprise.broker.it.suite;

import java.util.stream.Collectors;

/** Edits the text of a realm's properties files, which have one {@code name=…} line per user. */
final class UserFiles {

    private UserFiles() {}

    /** Returns the text with the user's line added or replaced. */
    static String with(String text, String user, String line) {
        return without(text, user) + line + "\n";
    }

    /** Returns the text without the user's line. Comments are kept, because one of them names the realm. */
    static String without(String text, String user) {
        return text.lines()
                .filter(line -> !line.startsWith(user + "="))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }
}
