package io.reprise.broker.it.console;

import io.reprise.broker.it.cli.TariffBean;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private static final List<String> USERS =
            List.of("admin", "operator", "monitor", "support", "client", "browse", "guest");

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "alerts.war")
                .addClasses(
                        AlertBean.class, BookingBean.class, ExportBean.class, TariffBean.class, PrepareServlet.class)
                .setManifest(new StringAsset("Dependencies: deployment.broker-ear.ear\n"));
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void passesTheBrowserTests() throws IOException {
        Map<String, String> variables = new HashMap<>(Map.of("REPRISE_URL", SharedBroker.httpUri() + "/reprise"));
        USERS.forEach(user -> variables.put("REPRISE_PASSWORD_" + user, SuiteUsers.password(user)));
        Playwright.test("src/test/browser", variables);
    }
}
