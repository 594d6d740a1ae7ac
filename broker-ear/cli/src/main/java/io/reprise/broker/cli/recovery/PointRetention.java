package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.replay.RestorePoints;
import jakarta.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps a VPN below its limit of restore points when one is added.
 *
 * @param others the VPN's points, except one that the new point replaces
 * @param inSeries selects the points that the new one succeeds. Others may be another application's, and are never deleted
 * @param keep how many of those stay, including the new one
 * @param checked whether a failure of the new backup would have been noticed. If not, any older point may be the last good one
 */
record PointRetention(List<JsonObject> others, Predicate<JsonObject> inSeries, int keep, boolean checked) {
    /** How many points stay after an unchecked backup. Without a bound, a nightly job would fill the VPN and stop all its backups. */
    static final int KEPT_IF_UNCHECKED = 30;

    /** Leaves about two months of nightly backups. */
    private static final int WARNING_COUNT = 200;

    private static final String ADVICE =
            "Delete old points, or add --keep N to keep only the newest N for the same endpoints.";

    /** Returns the names of the points to delete, oldest first. */
    List<String> surplus() {
        return beyond(checked ? keep : Math.max(keep, KEPT_IF_UNCHECKED));
    }

    private List<String> beyond(int kept) {
        List<String> series = series();
        return series.subList(0, Math.max(0, series.size() + 1 - kept));
    }

    /** Returns the point that must go before the new one fits, or fails if none may. The newest stays until it has a successor. */
    Optional<String> requireRoom() {
        if (others.size() < RestorePoints.MAX_POINTS) {
            return Optional.empty();
        }
        if (beyond(keep).isEmpty() || series().size() < 2) {
            throw ExitCode.FAILED.failure(
                    "The VPN has reached its limit of " + RestorePoints.MAX_POINTS + " restore points. " + ADVICE);
        }
        return Optional.of(series().get(0));
    }

    /** Returns a warning if the number of points grows, and is near the limit. */
    Optional<String> warning() {
        int count = others.size() + 1;
        return count < WARNING_COUNT || !surplus().isEmpty()
                ? Optional.empty()
                : Optional.of("Warning: this is restore point " + count + " of at most " + RestorePoints.MAX_POINTS
                        + ". " + ADVICE);
    }

    private List<String> series() {
        return others.stream()
                .filter(inSeries)
                .sorted(Comparator.comparingLong(point -> Fields.number(point, "commitNo")))
                .map(point -> Fields.text(point, "restorePointName"))
                .toList();
    }
}
