package io.reprise.broker.it.run;

import java.io.PrintStream;

/** Prints a line for each message with {@code -Drun.verbose}, and otherwise only the progress. */
record MessageOutput(PrintStream out, boolean verbose) {
    private static final int PROGRESS_STEP = 500;

    void message(String line) {
        if (verbose) {
            out.println(line);
        }
    }

    /** Prints a step's title, which ends in a colon only if its messages follow. */
    void heading(String text) {
        out.println(text + (verbose ? ":" : " …"));
    }

    void progress(int received, int expected) {
        if (!verbose && (received % PROGRESS_STEP == 0 || received == expected)) {
            out.println("  received " + received + " of " + expected);
        }
    }
}
