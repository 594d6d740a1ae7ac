package io.reprise.broker.it.suite;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/**
 * Keeps Arquillian's server running until this JVM has run all its classes. With several forks, each class is a separate
 * JUnit run, and Arquillian stops the server when the run's store is closed. This moves its state to the store of the
 * launcher session, where later runs find it.
 */
public class ManagedServerReuse implements AfterAllCallback {
    // Private to Arquillian. If they change, the tests still pass, but each class starts a server.
    private static final Namespace ARQUILLIAN = Namespace.create("arquillianNamespace");
    private static final String SUITE_KEY = "testRunnerManager";

    @Override
    public void afterAll(ExtensionContext context) {
        Object suite = context.getRoot().getStore(ARQUILLIAN).remove(SUITE_KEY);
        if (suite != null) {
            context.getStore(StoreScope.LAUNCHER_SESSION, ARQUILLIAN).put(SUITE_KEY, suite);
        }
    }
}
