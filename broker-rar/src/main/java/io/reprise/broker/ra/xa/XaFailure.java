package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import java.io.Serial;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/**
 * Creates XAExceptions with a descriptive message and cause. An XAResource must throw nothing else, because Narayana
 * treats a RuntimeException from a one-phase commit as a successful commit [LOG.md L25].
 */
public final class XaFailure {
    private XaFailure() {}

    static XAException of(int code, String text) {
        XAException result = new XAException(text);
        result.errorCode = code;
        return result;
    }

    static XAException of(int code, BranchName id, CommitOutcome outcome) {
        String text = outcome instanceof CommitOutcome.Rejected rejected
                ? rejected.code().slug() + ": " + rejected.text()
                : outcome.toString();
        XAException result = of(code, "branch " + id + ": " + text);
        if (outcome instanceof CommitOutcome.Rejected rejected) {
            result.initCause(rejected.toException());
        } else if (outcome instanceof CommitOutcome.Unknown unknown) {
            result.initCause(new BrokerException(ErrorCode.OUTCOME_UNKNOWN, unknown.text()));
        }
        return result;
    }

    /** Returns the exception that reports an administrator's decision, or null if the outcome is not heuristic. */
    static @Nullable XAException heuristic(BranchName id, CommitOutcome outcome) {
        if (!(outcome instanceof CommitOutcome.Rejected rejected)) {
            return null;
        }
        return switch (rejected.code()) {
            case XA_HEURISTIC_COMMIT -> of(XAException.XA_HEURCOM, id, outcome);
            case XA_HEURISTIC_ROLLBACK -> of(XAException.XA_HEURRB, id, outcome);
            default -> null;
        };
    }

    /** Creates an exception without a stack trace, for failures that repeat at every recovery scan. */
    public static XAException withoutStackTrace(int code, String text, Exception cause) {
        return withoutStackTrace(code, text + ": " + cause.getMessage());
    }

    public static XAException withoutStackTrace(int code, String text) {
        XAException result = new WithoutTrace(text);
        result.errorCode = code;
        return result;
    }

    private static final class WithoutTrace extends XAException {
        @Serial
        private static final long serialVersionUID = 1L;

        WithoutTrace(String text) {
            super(text);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    static XAException of(int code, String text, Throwable cause) {
        XAException result = of(code, text + ": " + cause);
        result.initCause(cause);
        return result;
    }
}
