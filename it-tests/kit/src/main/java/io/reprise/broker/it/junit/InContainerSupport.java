package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.model.delivery.DeathReason;
import org.jboss.arquillian.container.test.spi.client.deployment.AuxiliaryArchiveAppender;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.AfterSuite;
import org.jboss.arquillian.test.spi.event.suite.BeforeSuite;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.JavaArchive;

/** Internal: an Arquillian extension that deploys the kit with a {@link RepriseArquillianTest}. It leaves other tests alone. */
public class InContainerSupport implements LoadableExtension {
    private static volatile boolean suiteRunning;
    private static volatile boolean ownServer;

    /** Arquillian chooses its server once, at the first class of a run. */
    static void requireNoOtherServer() {
        if (suiteRunning) {
            throw new IllegalStateException("Arquillian has already started a server without Reprise's annotation."
                    + " Run the @RepriseArquillianTest classes in a separate execution");
        }
        ownServer = true;
    }

    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(SuiteWatch.class);
        if (ownServer) {
            builder.service(AuxiliaryArchiveAppender.class, KitArchive.class);
        }
    }

    public static class SuiteWatch {
        public void started(@Observes BeforeSuite event) {
            suiteRunning = true;
        }

        public void ended(@Observes AfterSuite event) {
            suiteRunning = false;
        }
    }

    public static class KitArchive implements AuxiliaryArchiveAppender {
        @Override
        public Archive<?> createAuxiliaryArchive() {
            return ShrinkWrap.create(JavaArchive.class, "reprise-test.jar")
                    .addPackage(BrokerDriver.class.getPackage())
                    .addClasses(RepriseArquillianTest.class, Injected.class, TestBroker.class, MessageAssert.class)
                    .addClasses(BrokerExtension.class, TestEnvironment.class, TestFiles.class, OpenConnections.class)
                    .addClasses(SharedDataSource.class, TestDatabase.class, RowCopy.class)
                    .addClasses(RestorableDatabase.class, AssertionChain.class)
                    .addClass(DeathReason.class);
        }
    }
}
