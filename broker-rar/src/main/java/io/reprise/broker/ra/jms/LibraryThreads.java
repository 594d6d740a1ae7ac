package io.reprise.broker.ra.jms;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.ExecutorService;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsSession;

/**
 * Access to the executors of the client library. It stops them only in {@code close()}, which cannot be called on a connection that
 * has been garbage collected, and it offers no getter for them.
 */
final class LibraryThreads {
    private static final VarHandle CONNECTION = field(JmsConnection.class, "executor");
    private static final VarHandle COMPLETIONS = field(JmsSession.class, "completionExcecutor");

    private LibraryThreads() {}

    /** The executor that calls the exception listener. */
    static ExecutorService of(JmsConnection connection) {
        return (ExecutorService) CONNECTION.get(connection);
    }

    /** The executor that calls completion listeners. It exists once an asynchronous send has completed. */
    static ExecutorService completionsOf(JmsSession session) {
        return (ExecutorService) COMPLETIONS.getVolatile(session);
    }

    /** Keeps the library from starting a thread only to close a session. Not for sessions that have completion listeners. */
    static void closeInline(JmsSession session) {
        COMPLETIONS.compareAndSet(session, (InlineExecutor) null, new InlineExecutor());
    }

    private static VarHandle field(Class<?> owner, String name) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                    .unreflectVarHandle(owner.getDeclaredField(name));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Unsupported version of Qpid JMS: no field " + owner.getName() + "." + name, e);
        }
    }
}
