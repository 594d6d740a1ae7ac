package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.model.testing.NeedsPosix;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limit of restore points, and the commands that would break one. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
@RunAsClient
class RestorePointUpkeepIT {
    private static final AtomicInteger VPNS = new AtomicInteger();
    private static final String HIDDEN_FAILURE = "false | cat && true; true";

    private final String vpn = "upkeep" + VPNS.incrementAndGet();
    private final Cli cli = new Cli("admin").with("REPRISE_VPN", vpn);

    @Deployment(testable = false)
    static WebArchive nothing() {
        return ShrinkWrap.create(WebArchive.class, "upkeep.war").addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    }

    @BeforeEach
    void createAVpnWithAnotherApplication() {
        Api.as("admin").json("PUT", "SEMP/v2/config/msgVpns/" + vpn, "{}");
        List.of(
                        "log create --quota 10",
                        "queue create orders",
                        "queue create other",
                        "restore-point create other --queue other")
                .forEach(command -> cli.run(command).ok());
    }

    @Test
    @NeedsPosix
    @Tag("slow")
    void theLimitIsAnnouncedAndCheckedBeforeTheBackupAndKeepMakesRoom(@TempDir Path folder) {
        createNights(1, 198);
        assertThat(cli.run("restore-point create night199 --queue orders").err())
                .contains("200 of at most 256", "--keep");
        createNights(200, 255);
        String create = "restore-point create night256 --queue orders";

        assertThat(cli.run(create, "--exec", "touch " + folder.resolve("dump")).failed(1))
                .contains("limit of 256", "--keep");
        assertThat(folder).isEmptyDirectory();
        assertThat(cli.run("restore-point create second --queue other --keep 1").failed(1))
                .contains("limit of 256");
        assertThat(cli.run(create + " --keep 257").failed(2)).contains("at most 256");
        cli.run("restore-point create night7 --queue orders --replace").ok();
        cli.run(create + " --keep 3", "--exec", "false | cat").failed(1);
        assertThat(points()).hasSize(256);

        cli.run(create + " --keep 3 --exec true").ok();

        assertThat(points()).containsExactlyInAnyOrder("other", "night255", "night7", "night256");
    }

    @Test
    @NeedsPosix
    void hiddenFailuresInARowKeepTheLastGoodPoint() {
        createNights(1, 30);

        for (int night = 31; night <= 33; night++) {
            assertThat(cli.run("restore-point create night" + night + " --queue orders --keep 1 --exec", HIDDEN_FAILURE)
                            .err())
                    .contains("Warning: this command line", "the newest 30 stay");
        }
        assertThat(points()).hasSize(31).contains("other", "night4", "night30", "night33");

        cli.run("restore-point create checked --queue orders --keep 1 --exec true")
                .ok();
        assertThat(points()).containsExactlyInAnyOrder("other", "checked");
    }

    @Test
    @NeedsPosix
    void hiddenFailuresKeepABoundedNumberOfReplacedPoints() {
        createNights(1, 2);

        for (int run = 1; run <= 31; run++) {
            cli.run("restore-point create night2 --queue orders --replace --exec", HIDDEN_FAILURE)
                    .ok();

            assertThat(points())
                    .contains("other", "night1", "night2")
                    .filteredOn(name -> name.startsWith("night2.previous-"))
                    .hasSize(Math.min(run, 29));
        }
    }

    @Test
    void destructiveCommandsNameThePointsThatTheyBreak() {
        createNights(1, 1);
        IntStream.range(0, 4)
                .forEach(n ->
                        cli.run("publish --queue orders", "x".repeat(300_000)).ok());
        cli.run("consume orders --count 3").ok();
        createNights(2, 2);

        assertThat(cli.run("log trim --before 1h --yes").err()).isEmpty();
        assertThat(cli.run("log trim --before now").err())
                .contains("This breaks restore points 'night1', 'night2'.", "--yes");
        assertThat(cli.run("queue delete orders").err())
                .contains("restore points 'night1', 'night2' for queue orders", "--yes");
        assertThat(cli.run("log update --quota 1").err()).contains("This breaks restore point 'night1'.");
        assertThat(cli.run("log trim --before now --yes").err()).contains("This breaks restore point 'night2'.");
    }

    private void createNights(int first, int last) {
        IntStream.rangeClosed(first, last)
                .forEach(night -> Api.as("admin")
                        .json(
                                "POST",
                                "SEMP/v2/config/msgVpns/" + vpn + "/restorePoints",
                                "{'restorePointName':'night" + night + "','queueNames':['orders']}"));
    }

    private List<String> points() {
        return cli.run("restore-point list")
                .ok()
                .lines()
                .skip(1)
                .map(row -> row.substring(0, row.indexOf(' ')))
                .toList();
    }
}
