package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.it.process.FaultyProxy;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A primary, a replica that was seeded from a dump, and an address that leads new connections to the primary and leaves open ones alone. */
final class ReplicatedPair implements AutoCloseable {
    private volatile MariaDbServer primary;
    private MariaDbServer replica;
    private final String schema;
    private final FaultyProxy address;

    ReplicatedPair(String... options) throws IOException {
        primary = start(1, options);
        replica = start(2, options);
        address = new FaultyProxy(() -> primary.port(), TestDatabase.MARKER);
        schema = BrokerNode.newSchema(primary);
        Database.connect(url(), BrokerNode.USER, BrokerNode.USER, BrokerNode.OPTIONS)
                .close();
        replica.execute("GRANT ALL ON %s.* TO %s@'%%' IDENTIFIED BY '%<s'".formatted(schema, BrokerNode.USER));
        primary.copyTo(replica, schema);
        replica.execute("RESET MASTER");
        replica.execute("SET GLOBAL read_only = ON");
        replicateFrom(position(primary));
    }

    private static MariaDbServer start(int id, String... options) {
        Stream<String> usual = Stream.of(
                "--server-id=" + id,
                "--log-bin=binlog",
                "--log-slave-updates",
                "--sync-binlog=1",
                "--debug-no-sync",
                "--rpl-semi-sync-slave-enabled");
        return MariaDbServer.startDedicated(
                Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }

    String url() {
        return primary.url(schema, address.port());
    }

    MariaDbServer primary() {
        return primary;
    }

    MariaDbServer replica() {
        return replica;
    }

    /** Follows docs/backup.md, up to the step at which the former primary begins to replicate. */
    void switchOver() {
        primary.execute("SET GLOBAL read_only = ON");
        awaitReplication();
        promote();
    }

    void awaitReplication() {
        assertThat(replica.query("SELECT MASTER_GTID_WAIT('%s', 30)".formatted(position(primary))))
                .isEqualTo("0");
    }

    void promote() {
        MariaDbServer promoted = replica;
        List.of("STOP SLAVE", "RESET SLAVE ALL", "SET GLOBAL read_only = OFF").forEach(promoted::execute);
        replica = primary;
        primary = promoted;
    }

    /** Makes the former primary a replica. */
    void replicateBack() {
        replicateFrom(position(replica));
    }

    private void replicateFrom(String position) {
        replica.execute("SET GLOBAL gtid_slave_pos = '%s'".formatted(position));
        replica.execute("""
    CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = %d, MASTER_USER = '%s', MASTER_PASSWORD = '%s',
    MASTER_SSL = 0, MASTER_USE_GTID = slave_pos""".formatted(primary.port(), primary.user(), primary.password()));
        replica.execute("START SLAVE");
    }

    private static String position(MariaDbServer server) {
        return server.query("SELECT @@gtid_binlog_pos");
    }

    @Override
    public void close() throws IOException {
        address.close();
        primary.close();
        replica.close();
    }
}
