package io.reprise.broker.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the Playwright tests in {@code broker-web/src/test/browser} against the EAR. Needs Node.js and Chromium. */
@Tag("system")
@Tag("smoke")
@ArquillianTest
@ServerSetup(SharedBroker.class)
class ConsoleIT {
    private static final Path WEB = Path.of("..", "broker-web");
    private static final String PLAYWRIGHT = "node_modules/@playwright/test/cli.js";
    private static final List<String> USERS =
            List.of("admin", "operator", "monitor", "support", "client", "browse", "guest");

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "alerts.war")
                .addClasses(AlertBean.class, BookingBean.class, ExportBean.class, PrepareServlet.class)
                .setManifest(new StringAsset("Dependencies: deployment.broker-ear.ear\n"));
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void passesTheBrowserTests() throws IOException {
        if (!Files.exists(WEB.resolve(PLAYWRIGHT))) {
            run("npm", "ci", "--ignore-scripts");
        }

        assertThat(run("node", PLAYWRIGHT, "test", "--config", "src/test/browser"))
                .containsPattern("\\d+ passed");
    }

    private static String run(String... command) throws IOException {
        Path log = Path.of("target", "console-tests.log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(WEB.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("REPRISE_URL", SharedBroker.httpUri() + "/reprise");
        USERS.forEach(user -> builder.environment().put("REPRISE_PASSWORD_" + user, SuiteUsers.password(user)));
        Process process = builder.start();
        try {
            int status = process.waitFor();
            String output = Files.readString(log);
            assertThat(status).as("%s", output).isZero();
            return output;
        } catch (InterruptedException timedOut) {
            throw new AssertionError("The command did not end. Its output:\n" + Files.readString(log), timedOut);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
