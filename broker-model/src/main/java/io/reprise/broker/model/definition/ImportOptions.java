package io.reprise.broker.model.definition;

import java.util.Optional;

/**
 * The options of an import.
 *
 * @param dryRun whether to plan the import without applying it
 * @param prune whether to delete objects that the document omits, in the VPNs that it names
 * @param pruneMessages whether pruning may delete endpoints and replay logs that hold messages
 * @param expected the configuration that the document's VPNs must still have; empty to skip this check
 * @param lossLimit the {@link ImportPlan#lossLimit} of the plan that was confirmed; empty to accept any loss
 */
public record ImportOptions(
        boolean dryRun,
        boolean prune,
        boolean pruneMessages,
        OnConflict onConflict,
        Optional<Definitions> expected,
        Optional<String> lossLimit) {
    /** Options without a limit on the losses. */
    public ImportOptions(
            boolean dryRun,
            boolean prune,
            boolean pruneMessages,
            OnConflict onConflict,
            Optional<Definitions> expected) {
        this(dryRun, prune, pruneMessages, onConflict, expected, Optional.empty());
    }

    /** Returns options that apply the import without pruning, and resolve conflicts as given. */
    public static ImportOptions of(OnConflict onConflict) {
        return new ImportOptions(false, false, false, onConflict, Optional.empty());
    }
}
