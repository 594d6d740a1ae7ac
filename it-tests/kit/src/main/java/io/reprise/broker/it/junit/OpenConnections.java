package io.reprise.broker.it.junit;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Remembers the connections and contexts that tests open, so that no consumer of one test takes the messages of the next. Thread-safe. */
final class OpenConnections {
    private final List<AutoCloseable> opened = new ArrayList<>();
    private int openedBeforeTest;

    /** Returns a {@code ConnectionFactory} and {@code XAConnectionFactory} that passes its calls to the given one. */
    Object track(Supplier<Object> factory) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                Object result =
                        method.invoke(method.getDeclaringClass() == Object.class ? this : factory.get(), arguments);
                if (result instanceof AutoCloseable connection) {
                    add(connection);
                }
                return method.getName().equals("equals") ? (Object) (proxy == arguments[0]) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return Proxy.newProxyInstance(
                OpenConnections.class.getClassLoader(),
                new Class<?>[] {ConnectionFactory.class, XAConnectionFactory.class},
                handler);
    }

    private synchronized void add(AutoCloseable connection) {
        opened.add(connection);
    }

    /** Protects the connections that were opened so far, such as those of a {@code @BeforeAll} method, from {@link #endTest}. */
    synchronized void beginTest() {
        openedBeforeTest = opened.size();
    }

    void endTest() throws Exception {
        for (AutoCloseable connection : takeNewer()) {
            connection.close();
        }
    }

    void endClass() throws Exception {
        synchronized (this) {
            openedBeforeTest = 0;
        }
        endTest();
    }

    /** They are closed outside the monitor, because closing waits for listeners, which may be opening a connection. */
    private synchronized List<AutoCloseable> takeNewer() {
        List<AutoCloseable> newer = opened.subList(openedBeforeTest, opened.size());
        List<AutoCloseable> taken = List.copyOf(newer);
        newer.clear();
        return taken;
    }
}
