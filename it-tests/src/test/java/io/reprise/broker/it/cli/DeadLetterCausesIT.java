package io.reprise.broker.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.suite.SharedBroker;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an operator sees of a bean with two bugs, one of which has a different text for each message. */
@Tag("slow")
@ArquillianTest
@ServerSetup(SharedBroker.class)
class DeadLetterCausesIT {
    private final Cli cli = new Cli("admin");

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "tariffs.war").addClass(TariffBean.class);
    }

    @Test
    void oneBugIsOneRowAndDoesNotHideAnother() {
        cli.run("queue create tariffs-dead").ok();
        cli.run("queue update tariffs --set deadMsgQueue=tariffs-dead").ok();
        fail(IntStream.range(0, 10_000).mapToObj(DeadLetterCausesIT::name).collect(Collectors.joining("\n")), 10_000);
        fail("zero", 10_001);

        List<String> rows = cli.run("dead causes tariffs")
                .ok()
                .lines()
                .filter(row -> row.matches("\\p{XDigit}{12} .*"))
                .toList();

        assertThat(rows.size()).isEqualTo(2);
        assertThat(rows.get(0)).containsPattern(" 10000 .*IllegalStateException");
        assertThat(rows.get(1)).containsPattern(" 1 .*ArithmeticException");
        String delete = "dead delete tariffs --cause " + rows.get(0).substring(0, 12);
        assertThat(cli.run(delete).err()).contains("deletes 10000 messages", "No tariff for customer");
        cli.run(delete, "--yes").ok();
        assertThat(cli.run("dead list tariffs").ok()).hasLineCount(2).contains("ArithmeticException");
    }

    private static String name(int number) {
        return Integer.toString(number)
                .chars()
                .mapToObj(digit -> Character.toString(digit - '0' + 'a'))
                .collect(Collectors.joining());
    }

    private void fail(String customers, int total) {
        cli.pipe(customers, "publish -q tariffs").ok();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> cli.object("queue show tariffs-dead").getInt("spooledMsgCount") == total);
    }
}
