package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.MariaDbSettings;
import java.nio.file.Path;

/**
 * The conditions of a measurement.
 *
 * @param networked whether round trips and flushes have the delays of {@link Networked}
 * @param binlog whether the database writes a durable binary log
 * @param replica whether its commits also wait for a {@link Replica}, which implies the binary log
 */
record Environment(boolean networked, boolean binlog, boolean replica) {
    static final Environment LOCAL = new Environment(false, false, false);
    static final Environment NETWORKED = new Environment(true, false, false);
    static final Environment NETWORKED_BINLOG = new Environment(true, true, false);
    static final Environment BINLOG = new Environment(false, true, false);

    Environment {
        binlog = binlog || replica;
    }

    Environment plus(Environment other) {
        return new Environment(networked || other.networked, binlog || other.binlog, replica || other.replica);
    }

    MariaDbSettings database(Path folder) {
        MariaDbSettings settings = MariaDbSettings.temporary(folder);
        return binlog ? settings.with("--log-bin=binlog").with("--sync-binlog=1") : settings;
    }

    String rowSuffix() {
        return (networked ? "-networked" : "") + (binlog ? "-binlog" : "");
    }

    String workloadSuffix() {
        return (networked ? "; networked" : "") + (binlog ? "; with the binary log" : "");
    }
}
