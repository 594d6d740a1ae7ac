package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.ErasureRow;
import java.util.List;

/** A VPN's erasure jobs [LOG.md L41]. Any thread may call it. It fails as {@link VpnStore} does. */
public interface ErasureTable {
    List<ErasureRow> all();

    /** Inserts or replaces a job. Checks the owner's epoch [LOG.md L8]. */
    void save(ErasureRow row);

    /** Checks the owner's epoch. */
    void delete(String jobId);
}
