package io.reprise.broker.model.logging;

/** Formats the arguments of a command that a message tells an operator to run. */
public final class ShellWords {
    private ShellWords() {}

    /** Returns the text as one word of a POSIX shell. */
    public static String quoted(String text) {
        return text.matches("[\\w./:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
