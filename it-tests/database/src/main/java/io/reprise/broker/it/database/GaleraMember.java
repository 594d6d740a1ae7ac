package io.reprise.broker.it.database;

import io.reprise.broker.it.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One server of a {@link GaleraCluster}. Used by one thread at a time. */
public final class GaleraMember {
    /** The failure detection that docs/galera.md recommends. */
    private static final String TIMEOUTS =
            "evs.suspect_timeout=PT3S;evs.install_timeout=PT4S;evs.keepalive_period=PT0.5S;evs.inactive_check_period=PT0.25S";

    private static final String POSITION = "Recovered position: ";
    private static final String FORGETTING = " forgetting ";
    private static final String FORGOTTEN = " cleaning up ";
    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Path folder;
    private final Path log;
    private final Ports ports;
    private final String peers;
    private final String password;
    private final List<GaleraMember> members;
    private @Nullable ChildProcess process;
    private boolean isolated;

    record Ports(int sql, int group, int incrementalTransfer, int fullTransfer) {}

    GaleraMember(Path folder, Path log, Ports ports, String peers, String password, List<GaleraMember> members) {
        this.folder = folder;
        this.log = log;
        this.ports = ports;
        this.peers = peers;
        this.password = password;
        this.members = members;
    }

    public int port() {
        return ports.sql();
    }

    /** Returns a URL that reaches only this member. */
    public String jdbcUrl(String database) {
        return "jdbc:mariadb://127.0.0.1:" + port() + "/" + database;
    }

    /** Sends SIGKILL, also to the programs of a state transfer. */
    public void kill() {
        if (process != null && process.isAlive()) {
            process.killTree();
        }
    }

    /** Shuts the member down cleanly. */
    public void stop() {
        process().terminate(SYNC_TIMEOUT);
    }

    /** Sends SIGSTOP. */
    public void freeze() {
        process().pause();
    }

    /** Isolates the member from the others. Clients can still connect to it. */
    public void cutOff() {
        execute("SET GLOBAL wsrep_provider_options = 'gmcast.isolate=1'");
        isolated = true;
    }

    /** Ends a stop, kill, freeze or cut-off, and waits until the member has caught up. */
    public void rejoin() {
        if (!process().isAlive()) {
            launch("--wsrep-start-position=" + recoverPosition());
        } else if (isolated) {
            awaitForgotten();
            execute("SET GLOBAL wsrep_provider_options = 'gmcast.isolate=0'");
        } else {
            awaitForgotten();
            process().resume();
        }
        isolated = false;
        awaitSynced();
    }

    /**
     * The others refuse an excluded member for {@code gmcast.time_wait}. If it returns as that ends, one may accept it and the other not, and
     * all three can then lose their quorum for some seconds. That would be a second fault.
     */
    private void awaitForgotten() {
        await(
                () -> members.stream().noneMatch(other -> other.isForgetting(this)),
                "The other Galera members still refuse this one, see their logs beside " + log);
    }

    /** Only the log tells. */
    private boolean isForgetting(GaleraMember excluded) {
        String address = "(tcp://127.0.0.1:" + excluded.ports.group() + ")";
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            return process().isAlive()
                    && lines.filter(line ->
                                    line.endsWith(address) && (line.contains(FORGETTING) || line.contains(FORGOTTEN)))
                            .reduce("", (earlier, later) -> later)
                            .contains(FORGETTING);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Starts a killed member without recovering its replication position, so that it copies all data from another. */
    public void rejoinWithFullTransfer() {
        launch();
        awaitSynced();
    }

    public void execute(String... statements) {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException failure) {
            throw new DatabaseFailure(List.of(statements) + " failed: " + failure.getMessage(), failure);
        }
    }

    void launch(String... options) {
        process = GaleraInstallation.start(command(options), folder, log);
    }

    void awaitSynced() {
        process().awaitReady(SYNC_TIMEOUT);
        await(this::isSynced, "The Galera member has not joined its cluster, see " + log);
    }

    private void await(BooleanSupplier condition, String failure) {
        long deadlineNanos = System.nanoTime() + SYNC_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (process().awaitExit(POLL) || System.nanoTime() - deadlineNanos > 0) {
                throw new DatabaseFailure(failure);
            }
        }
    }

    /** A resumed member reports its old state at first, so this first runs a query that waits until the member has caught up. */
    private boolean isSynced() {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION wsrep_sync_wait = 15");
            statement.execute("SELECT COUNT(*) FROM mysql.db");
            try (ResultSet state = statement.executeQuery("SHOW STATUS LIKE 'wsrep_local_state_comment'")) {
                return state.next() && state.getString(2).equals("Synced");
            }
        } catch (SQLException notYet) {
            return false;
        }
    }

    private String recoverPosition() {
        return GaleraInstallation.run(command("--wsrep-recover"), folder, log).stream()
                .filter(line -> line.contains(POSITION))
                .map(line -> line.substring(line.indexOf(POSITION) + POSITION.length())
                        .strip())
                .findFirst()
                .orElseThrow(() -> new DatabaseFailure("The Galera member reported no position, see " + log));
    }

    private List<String> command(String... options) {
        List<String> command = GaleraInstallation.serverCommand();
        command.addAll(List.of(
                "--datadir=" + folder.resolve("data"),
                "--socket=" + folder.resolve("socket"),
                "--pid-file=" + folder.resolve("pid"),
                "--port=" + port(),
                "--wsrep-node-name=" + folder.getFileName(),
                "--wsrep-cluster-name=reprise" + Integer.toHexString(peers.hashCode()),
                "--wsrep-cluster-address=gcomm://" + peers,
                "--wsrep-node-address=127.0.0.1:" + ports.group(),
                "--wsrep-sst-receive-address=127.0.0.1:" + ports.fullTransfer(),
                "--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:" + ports.group()
                        + ";ist.recv_addr=127.0.0.1:" + ports.incrementalTransfer() + ";gmcast.time_wait=PT1S;"
                        + TIMEOUTS));
        command.addAll(List.of(options));
        return command;
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(
                jdbcUrl("") + "?socketTimeout=30000&" + EmbeddedMariaDb.WITHOUT_TLS, EmbeddedMariaDb.USER, password);
    }

    private ChildProcess process() {
        return Objects.requireNonNull(process, "The member has not been started");
    }
}
