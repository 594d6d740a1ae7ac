package io.reprise.broker.model.settings;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown when settings are rejected. It reports all problems together, and nothing has been changed. */
public final class InvalidSettingsException extends BrokerException {
    private static final long serialVersionUID = 1L;

    private final transient List<AttributeProblem> problems;

    /** Requires at least one problem. {@code objectType} names the kind of object in the message. */
    public InvalidSettingsException(String objectType, List<AttributeProblem> problems) {
        super(overallCode(problems), formatMessage(objectType, problems));
        this.problems = List.copyOf(problems);
    }

    public List<AttributeProblem> problems() {
        return problems;
    }

    private static ErrorCode overallCode(List<AttributeProblem> problems) {
        return problems.stream().allMatch(problem -> problem.code() == ErrorCode.NOT_SUPPORTED)
                ? ErrorCode.NOT_SUPPORTED
                : ErrorCode.INVALID_PARAMETER;
    }

    private static String formatMessage(String objectType, List<AttributeProblem> problems) {
        return "settings of a " + objectType + ": "
                + problems.stream().map(AttributeProblem::text).collect(Collectors.joining(" | "));
    }
}
