package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.vpn.Broker;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Opens a VPN with a large backlog, written one message a commit, in a new JVM with only the quick compiler. {@code -Dbench.control} may give the
 * main and test classes of the previous release, which then writes the backlog and opens it too.
 */
@Tag("bench")
public class TakeoverScalingTest {
    private static final int MESSAGES = Integer.getInteger("bench.backlog", 2_000_000);
    private static final String CONTROL = System.getProperty("bench.control", "");

    @ParameterizedTest
    @EnumSource
    void tenTimesTheBacklogTakesAtMostTenTimesAsLong(SyntheticBacklog.Shape shape) throws Exception {
        double small = openSeconds(shape, MESSAGES / 10);

        assertThat(openSeconds(shape, MESSAGES)).isLessThan(10 * small);
    }

    private static double openSeconds(SyntheticBacklog.Shape shape, int size) throws Exception {
        MariaDbServer server = MariaDbServer.shared();
        List<String> database = List.of(server.url(server.newDatabase()), server.user(), server.password());
        String empty = server.url(server.newDatabase());
        run(CONTROL, database, "fill", shape.name(), Integer.toString(size));
        if (!CONTROL.isEmpty()) {
            report(shape + " " + size + ", control", run(CONTROL, database, "open", empty));
        }
        return report(shape + " " + size, run("", database, "open", empty));
    }

    private static double report(String label, String output) {
        String[] seconds = output.substring(output.lastIndexOf("seconds: ")).split("\\s", -1);
        ScalingBroker.report(label + ", elapsed s", Double.parseDouble(seconds[1]));
        return ScalingBroker.report(label + ", CPU s", Double.parseDouble(seconds[2]));
    }

    private static String run(String firstOnClassPath, List<String> database, String... action) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xms512m",
                "-cp",
                firstOnClassPath + File.pathSeparator + System.getProperty("java.class.path"),
                TakeoverScalingTest.class.getName()));
        command.addAll(database);
        command.addAll(List.of(action));
        Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(child.waitFor()).as(output).isZero();
        return output;
    }

    public static void main(String[] args) throws SQLException {
        Function<String, Database> connect = url -> Database.connect(
                url, args[1], args[2], DatabaseOptions.defaults().withOwnerSilence(Duration.ofHours(1)));
        if (args[3].equals("fill")) {
            try (TestBroker broker = TestBroker.withoutPeriodicWork(args[0], options -> connect.apply(args[0]))) {
                SyntheticBacklog.configure(broker);
            }
            try (Database database = connect.apply(args[0]);
                    VpnStore store = database.openVpn(Broker.DEFAULT_VPN, "filler");
                    Connection connection = DriverManager.getConnection(args[0], args[1], args[2])) {
                new SyntheticBacklog(store)
                        .fill(SyntheticBacklog.Shape.valueOf(args[4]), Integer.parseInt(args[5]), connection);
            }
        } else {
            open(args[4], connect.apply(args[4])); // loads the classes, as a standby has
            open(args[0], connect.apply(args[0]));
        }
        System.exit(0);
    }

    private static void open(String url, Database database) {
        Duration before = cpu();
        long startNanos = System.nanoTime();
        try (TestBroker broker = TestBroker.withoutPeriodicWork(url, options -> database)) {
            broker.core().callOnCommitter(state -> true);
            System.out.println("seconds: " + (System.nanoTime() - startNanos) / 1e9 + " "
                    + cpu().minus(before).toMillis() / 1e3);
        }
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
