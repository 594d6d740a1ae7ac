package io.reprise.broker.engine.vpn;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes every {@link InMemoryBroker} of a test class a cluster node that reaches all its VPNs over links. */
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OverLink.Switch.class)
public @interface OverLink {
    /** Set to {@code true}, this system property has the same effect on all tests. */
    String PROPERTY = "reprise.test.linked";

    final class Switch implements BeforeAllCallback, AfterAllCallback {

        @Override
        public void beforeAll(ExtensionContext context) {
            context.getStore(ExtensionContext.Namespace.GLOBAL).put(PROPERTY, System.getProperty(PROPERTY, "false"));
            System.setProperty(PROPERTY, "true");
        }

        @Override
        public void afterAll(ExtensionContext context) {
            System.setProperty(
                    PROPERTY,
                    context.getStore(ExtensionContext.Namespace.GLOBAL).get(PROPERTY, String.class));
        }
    }
}
