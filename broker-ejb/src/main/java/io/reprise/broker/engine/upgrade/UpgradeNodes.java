package io.reprise.broker.engine.upgrade;

import io.reprise.broker.model.spi.UpgradeSpi;
import java.util.List;
import java.util.Map;

/** The nodes that an upgrade concerns, as one of them sees them. Thread-safe. */
public interface UpgradeNodes {

    /** See {@link UpgradeSpi#releases}. */
    Map<String, UpgradeSpi.Release> releases();

    /** Waits briefly until the nodes that have just joined have reported their releases. */
    void awaitReleases();

    /** Describes each node that is, or may be, too old for the latest format level. Never blocks. */
    List<String> obstacles();

    /** Makes the other nodes read the level now. One that misses this reads it at its next periodic check. */
    void announce();
}
