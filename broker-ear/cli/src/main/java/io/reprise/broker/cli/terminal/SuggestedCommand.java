package io.reprise.broker.cli.terminal;

import static io.reprise.broker.model.logging.ShellWords.quoted;

import org.jspecify.annotations.Nullable;

/** A command line that a message tells the user to run, quoted for a POSIX shell. */
public record SuggestedCommand(String line) {

    /** Adds the option, unless its value is null. */
    public SuggestedCommand with(String option, @Nullable String value) {
        return value == null ? this : new SuggestedCommand(line + " " + option + "=" + quoted(value));
    }

    /** Adds the flag if it is set. */
    public SuggestedCommand with(String flag, boolean set) {
        return set ? new SuggestedCommand(line + " " + flag) : this;
    }

    /** Returns the whole line, which ends with this operand. */
    public String on(String operand) {
        return line + (operand.startsWith("-") ? " -- " : " ") + quoted(operand);
    }
}
