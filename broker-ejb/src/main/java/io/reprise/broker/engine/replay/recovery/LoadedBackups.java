package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.RecoveryRisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that the restore has loaded the files of the right point. Each file of {@code reprise restore-point backup} ends with a statement
 * that writes its id into the table {@code loaded_backup}. Blocks on the database.
 */
final class LoadedBackups {
    private LoadedBackups() {}

    /**
     * Throws {@code NOT_ALLOWED} if another file was loaded last. Returns a risk for each schema of which no file has reported. A report counts
     * for one redo only, because the next one needs another restore.
     *
     * @param vpnOnly whether to leave out the other file's id, because the schema can be another team's
     */
    static List<RecoveryRisk> check(VpnCore core, StoredPoint point, boolean vpnOnly) {
        List<RecoveryRisk> risks = new ArrayList<>();
        new TreeMap<>(point.backupIds()).forEach((schema, expected) -> {
            Optional<String> loaded = core.store().acks().loadedBackupId(schema);
            if (loaded.isEmpty()) {
                risks.add(
                        new RecoveryRisk(
                                RecoveryRisk.Kind.UNVERIFIED_BACKUP,
                                schema,
                                "The broker cannot tell which file was loaded into schema '" + schema
                                        + "', if any. A file reports itself only if it is loaded to its end, and its database user may write to the broker's table loaded_backup."));
            } else if (!loaded.get().equals(expected)) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "Schema '" + schema + "' was last loaded from "
                                + (vpnOnly ? "another file" : "the file of " + loaded.get())
                                + ". Load the file of " + expected
                                + ". If you have, it could not report itself: delete the schema's row from the broker's table loaded_backup");
            }
        });
        point.backupIds().keySet().forEach(core.store().acks()::forgetLoadedBackup);
        return risks;
    }
}
