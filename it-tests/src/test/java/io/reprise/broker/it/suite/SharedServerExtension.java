package io.reprise.broker.it.suite;

import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.BeforeSuite;

/** Creates the shared server's directory and schema just before Arquillian starts it, so other tests need neither. */
public class SharedServerExtension implements LoadableExtension {
    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(SharedServerExtension.class);
    }

    public void prepare(@Observes(precedence = 100) BeforeSuite event) {
        SharedBroker.prepareServer();
    }
}
