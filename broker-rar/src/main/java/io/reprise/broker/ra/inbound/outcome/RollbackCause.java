package io.reprise.broker.ra.inbound.outcome;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.server.EnlistedResources;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the exception for a rollback that nothing has thrown. Its text never quotes a message. */
public final class RollbackCause {
    public static final String EXCEPTION_CLASS = RollbackException.class.getName();

    private static final System.Logger LOG = SafeLogger.of(RollbackCause.class);
    private static final String MARKED = "The transaction was marked for rollback (setRollbackOnly)";
    private static final List<String> CONTAINER_PACKAGES =
            List.of("java.", "jdk.", "sun.", "jakarta.", "com.arjuna.", "org.jboss.", "org.wildfly.", "org.hibernate.");

    private RollbackCause() {}

    /**
     * @param position where the delivery's thread was at the time-out; empty if that is unknown
     * @param thrown what the bean threw afterwards
     */
    public static RollbackException timedOut(StackTraceElement[] position, @Nullable Throwable thrown) {
        RollbackException timeout = create("The transaction timed out", position);
        timeout.initCause(thrown);
        return timeout;
    }

    /** Names the application's method that marked the calling thread's transaction, itself or through a call whose exception it caught. */
    public static RollbackException marked(ServerTransactions transactions) {
        StackTraceElement[] stack = stackOfMark(transactions);
        for (int i = 1; i < stack.length; i++) {
            String type = stack[i].getClassName();
            if (CONTAINER_PACKAGES.stream().noneMatch(type::startsWith)) {
                return create(
                        MARKED + " in " + type + "." + stack[i].getMethodName(),
                        Arrays.copyOfRange(stack, i - 1, stack.length));
            }
        }
        return create(MARKED, stack);
    }

    public static RollbackException unconfirmed() {
        return create("The commit was interrupted, and a resource did not confirm it");
    }

    private static StackTraceElement[] stackOfMark(ServerTransactions transactions) {
        try {
            return EnlistedResources.stackOfMark(
                    Objects.requireNonNull(transactions.manager()).getTransaction());
        } catch (SystemException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot tell who marked a transaction for rollback", e);
        }
        return new StackTraceElement[0];
    }

    private static RollbackException create(String text, StackTraceElement... stack) {
        RollbackException cause = new RollbackException(text);
        cause.setStackTrace(stack);
        return cause;
    }
}
