package io.reprise.broker.it.suite;

import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.setup.ShippedServer;
import java.nio.file.Path;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Chooses the directory and ports of this JVM's managed server before Arquillian reads {@code arquillian.xml}. */
public class ManagedServerSession implements LauncherSessionListener {
    static final Path BASE_DIRECTORY =
            Path.of("target", "it", "shared-" + ProcessHandle.current().pid()).toAbsolutePath();
    static final int HTTP_PORT = FreePort.any();

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        System.setProperty("reprise.suite.base", BASE_DIRECTORY.toString());
        System.setProperty("reprise.suite.http.port", Integer.toString(HTTP_PORT));
        System.setProperty("reprise.suite.management.port", Integer.toString(FreePort.any()));
        System.setProperty("reprise.shipped.home", ShippedServer.HOME.toString());
        System.setProperty("reprise.shipped.offset", Integer.toString(ShippedServer.PORT_OFFSET));
        System.setProperty("reprise.shipped.management.port", Integer.toString(ShippedServer.MANAGEMENT_PORT));
    }
}
