package io.reprise.broker.it.bench;

import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/**
 * Changes the buffer timeout of Artemis's journal, by reflection. Writing the attribute needs a reload, which
 * redeploys Reprise and discards its compiled code. The JDBC store's counterpart, {@code jdbc-journal-sync-period}, has no
 * attribute in WildFly.
 */
@WebServlet("/timeout")
public class JournalTimeoutServlet extends HttpServlet {
    static final String APPLICATION = "bench-journal";
    static final String MODULES =
            "org.jboss.as.server,org.wildfly.extension.messaging-activemq,org.apache.activemq.artemis.journal";

    private static final long serialVersionUID = 1L;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            Object storage = storageManager(request.getParameter("server"));
            int nanos = Integer.parseInt(request.getParameter("nanos"));
            if (storage.getClass().getSimpleName().startsWith("JDBC")) {
                setSyncPeriod(call(storage, "getMessageJournal"), nanos);
                setSyncPeriod(call(storage, "getBindingsJournal"), nanos);
            } else {
                setBufferTimeout(storage, nanos);
            }
        } catch (ReflectiveOperationException failure) {
            throw new ServletException("Cannot change this Artemis's timeout", failure);
        }
    }

    private static Object storageManager(String server) throws ReflectiveOperationException {
        Object services = Class.forName("org.jboss.as.server.CurrentServiceContainer")
                .getMethod("getServiceContainer")
                .invoke(null);
        Object name = Class.forName("org.wildfly.extension.messaging.activemq.MessagingServices")
                .getMethod("getActiveMQServiceName", String.class)
                .invoke(null, server);
        Object broker = call(call(services, "getRequiredService", name), "getValue");
        return call(call(broker, "getDelegate"), "getStorageManager");
    }

    private static void setSyncPeriod(Object journal, int nanos) throws ReflectiveOperationException {
        Object timer = field(journal.getClass(), "syncTimer").get(journal);
        timer.getClass().getMethod("setPeriod", long.class).invoke(timer, nanos / 1_000_000L);
    }

    private static void setBufferTimeout(Object storage, int nanos) throws ReflectiveOperationException {
        Object buffer = field(
                        Class.forName("org.apache.activemq.artemis.core.io.AbstractSequentialFileFactory"),
                        "timedBuffer")
                .get(call(storage, "getJournalSequentialFileFactory"));
        synchronized (buffer) {
            field(buffer.getClass(), "timeout").setInt(buffer, nanos);
            replaceTimer(buffer);
        }
    }

    /**
     * A timer decides from its first 20 sleeps whether to sleep or spin from then on, so each timeout needs a new one.
     * Restarting the whole buffer would fail any write that arrives meanwhile.
     */
    private static void replaceTimer(Object buffer) throws ReflectiveOperationException {
        Field timerField = field(buffer.getClass(), "timerRunnable");
        call(timerField.get(buffer), "close");
        Constructor<?> constructor = timerField.getType().getDeclaredConstructor(buffer.getClass());
        constructor.setAccessible(true);
        Runnable timer = (Runnable) constructor.newInstance(buffer);
        Thread thread = new Thread(timer, "activemq-buffer-timeout");
        timerField.set(buffer, timer);
        field(buffer.getClass(), "timerThread").set(buffer, thread);
        thread.start();
    }

    private static Object call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = target.getClass()
                .getMethod(name, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new));
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
