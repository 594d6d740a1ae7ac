package io.reprise.broker.cli.terminal;

import java.util.LinkedHashMap;
import java.util.Map;

/** The exit codes of a failed command. Scripts depend on the values. */
public enum ExitCode {
    FAILED(1, "The broker rejected the request, or the work was not completed"),
    USAGE(2, "Invalid arguments, or a destructive command was not confirmed"),
    DENIED(3, "Wrong credentials or a missing permission"),
    UNAVAILABLE(4, "The broker is unreachable, not ready or full"),
    NOT_FOUND(5, "The object does not exist"),
    UNKNOWN(6, "The request may or may not have taken effect"),
    UNSAFE(7, "migrate check found something that will not carry over"),
    DRIFT(8, "definitions plan --detailed-exitcode found changes");

    private final int value;
    private final String description;

    ExitCode(int value, String description) {
        this.value = value;
        this.description = description;
    }

    public int value() {
        return value;
    }

    public CommandFailure failure(String message) {
        return new CommandFailure(this, message);
    }

    public static Map<String, String> descriptions() {
        Map<String, String> all = new LinkedHashMap<>(Map.of("0", "Success"));
        for (ExitCode code : values()) {
            all.put(String.valueOf(code.value), code.description);
        }
        return all;
    }
}
