package io.reprise.broker.model.spi;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.format.FormatLevel;
import java.util.Map;
import java.util.Optional;

/** The format level of a broker's database, and the step that raises it (docs/upgrading.md). Thread-safe. */
public interface UpgradeSpi {

    /** Begins the reason of a node that waits for older ones, in its log and its health check. */
    String WAITING = "This node does not upgrade the database";

    /**
     * The software that a node runs.
     *
     * @param maxLevel the number of its highest format level, which this node need not know
     */
    record Release(BuildInfo build, int maxLevel) {

        public static final Release CURRENT = new Release(BuildInfo.current(), FormatLevel.LATEST.number());

        public boolean supports(FormatLevel level) {
            return maxLevel >= level.number();
        }

        /** Describes a node that runs this release, for an error that refuses it. */
        public String describe(String node) {
            return "node '" + node + "' runs version " + build.version() + ", which supports at most format level "
                    + maxLevel;
        }
    }

    static UpgradeSpi of(BrokerSpi broker) {
        return broker.shared(UpgradeSpi.class, () -> {
            throw new IllegalStateException("The broker has no engine");
        });
    }

    /** Returns the level that this node writes, which is the minimum until it has reached the database. Never blocks. */
    FormatLevel level();

    /** Returns the database's level; empty until this node has reached it. Never blocks. */
    Optional<FormatLevel> storedLevel();

    /** Returns the releases of this node and those connected to it, by node name. Never blocks. */
    Map<String, Release> releases();

    /**
     * Migrates the schema and raises the level to the latest, if it is lower. Blocks until then.
     *
     * @return the level before the call
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_ALLOWED}, naming the nodes that are or may be older
     */
    FormatLevel finalizeUpgrade();
}
