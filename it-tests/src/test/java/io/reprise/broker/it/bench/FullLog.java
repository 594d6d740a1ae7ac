package io.reprise.broker.it.bench;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.model.spi.management.ProductionVpn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The steady state of {@code bench.fullLog}: production settings, and a full replay log that every further send trims. The log is filled one
 * message a commit, and each measurement follows a restore point. Not thread-safe.
 */
final class FullLog {
    /** The log's quota, or 0 for a new broker with default settings. */
    static final int MEGABYTES = Integer.getInteger("bench.fullLog", 0);

    static final String REPLAY_ROW = "replay-full-log";

    /** Sets the same system properties as {@code reprise server install --production}. */
    private static final Path LAYER =
            Path.of("broker-ear/feature-pack/src/main/galleon/layers/standalone/reprise-production/layer-spec.xml");

    private static final Pattern PROPERTY_WITH_DEFAULT = Pattern.compile("\\$\\{([\\w.]+):([^}]+)}");

    private final BenchServer server;

    FullLog(BenchServer server) {
        this.server = server;
    }

    static boolean isSelected() {
        return MEGABYTES > 0;
    }

    static Map<String, String> systemProperties() throws IOException {
        if (!isSelected()) {
            return Map.of();
        }
        Map<String, String> properties = PROPERTY_WITH_DEFAULT
                .matcher(Files.readString(LAYER))
                .results()
                .collect(Collectors.toMap(property -> property.group(1), property -> property.group(2)));
        if (properties.isEmpty()) {
            throw new IllegalStateException("Found no system property with a default in " + LAYER);
        }
        return properties;
    }

    /** Must precede the queues, which take their retry defaults from the VPN. */
    void configure() {
        server.client().changeVpn(ProductionVpn.vpnAttributes());
        server.client().changeVpn(Map.of("spoolReservePercent", ProductionVpn.SPOOL_RESERVE_PERCENT));
        server.client().createReplayLog(ProductionVpn.REPLAY_LOG_NAME, Map.of("maxSpoolUsage", MEGABYTES));
    }

    void fill() throws IOException, InterruptedException {
        long count = MEGABYTES * 1_000_000L / Sender.BODY_BYTES;
        server.call(Peer.REPRISE, "POST", "replay?singly&topic=" + Workloads.LOGGED_TOPIC + "&count=" + count);
        if (statistic("trimmedMsgs") == 0) {
            throw new IllegalStateException("The replay log is not full");
        }
    }

    /** A small log soon loses an older point, and with it the work of keeping one covered. */
    void renewRestorePoint() {
        cli().run("restore-point create nightly --replace").ok();
    }

    /** Returns the row that replays what {@link #fill} has logged. It must run before any other. */
    static BenchRow replayRow() {
        return new BenchRow(
                REPLAY_ROW,
                "Replay of single commits to a transacted bean",
                BenchRow.Kind.UNPAIRED,
                workloads -> workloads.replayLogged(
                        BenchBean.STANDARD, new FullLog(workloads.server()).statistic("spooledMsgCount")));
    }

    private long statistic(String name) {
        return cli().object("log show").getJsonNumber(name).longValue();
    }

    private Cli cli() {
        return Cli.at(server.httpUri(), BenchServer.USER.name(), BenchServer.USER.password());
    }
}
