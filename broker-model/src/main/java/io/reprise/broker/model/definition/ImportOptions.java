package io.reprise.broker.model.definition;

import java.util.Optional;

/**
 * The options of an import.
 *
 * @param dryRun whether to plan the import without applying it
 * @param prune whether to delete objects that the document omits, in the VPNs that it names
 * @param pruneMessages whether pruning may delete endpoints and replay logs that hold messages
 * @param expected the configuration that the document's VPNs must still have; empty to skip this check
 */
public record ImportOptions(
        boolean dryRun, boolean prune, boolean pruneMessages, OnConflict onConflict, Optional<Definitions> expected) {
    /** Returns options that apply the import without pruning, and resolve conflicts as given. */
    public static ImportOptions of(OnConflict onConflict) {
        return new ImportOptions(false, false, false, onConflict, Optional.empty());
    }
}
