package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.AckBlock;
import io.reprise.broker.model.store.RecoveryRow;
import io.reprise.broker.model.store.RestorePointRow;
import java.util.List;
import java.util.Optional;

/**
 * The stored blocks of a VPN's record of acknowledgements, which checkpoints write [LOG.md L38]. Any
 * thread may call it. It fails as {@link VpnStore} does.
 */
public interface AckTable {

    /** Returns up to {@code limit} blocks that start before an offset, newest first. */
    List<AckBlock> newestBefore(long offset, int limit);

    /** Returns up to {@code limit} blocks that start at or after an offset, oldest first. */
    List<AckBlock> oldestFrom(long offset, int limit);

    default List<AckBlock> oldest(int limit) {
        return oldestFrom(0, limit);
    }

    /** Deletes the blocks that start before an offset, of which there should be few [LOG.md L18]. Checks the owner's epoch. */
    void deleteBefore(long offset);

    /** Returns the named positions in the record, which are written as configuration [LOG.md L39]. */
    List<RestorePointRow> restorePoints();

    /** Returns the recoveries, which are also written as configuration [LOG.md L46]. */
    List<RecoveryRow> recoveries();

    /** Returns the id that the last loaded backup file of an application's schema has reported. */
    Optional<String> loadedBackupId(String schema);

    /** Deletes that id. Checks the owner's epoch. */
    void forgetLoadedBackup(String schema);
}
