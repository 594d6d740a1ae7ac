package io.reprise.broker.it.crash;

import static io.reprise.broker.model.documentation.CampaignPage.format;

import io.reprise.broker.it.crash.ClusterFault.Kind;
import io.reprise.broker.it.crash.ClusterFault.Target;
import io.reprise.broker.model.documentation.MarkdownTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** The pauses that the faults of a cluster campaign caused, as docs/design/campaigns.md reports them. */
final class ClusterPauses {
    private final List<Pause> pauses = new ArrayList<>();

    private record Pause(ClusterFault fault, Duration length) {}

    void add(ClusterFault fault, Duration length) {
        pauses.add(new Pause(fault, length));
    }

    int count() {
        return pauses.size();
    }

    Duration longest() {
        return Collections.max(sorted(fault -> true));
    }

    String summary() {
        return "The median [pause](#cluster-faults) was %s, and the longest %s."
                .formatted(seconds(sorted(fault -> true).get(count() / 2)), seconds(longest()));
    }

    /** Each cell has the longest pause and the number of faults. */
    MarkdownTable table() {
        MarkdownTable table = new MarkdownTable("Fault", "Owner", "Other node", "Galera member");
        for (Kind kind : Kind.values()) {
            table.row(
                    title(kind),
                    cell(kind, Target.OWNER),
                    cell(kind, Target.OTHER_NODE),
                    cell(kind, Target.FIRST_MEMBER, Target.SECOND_MEMBER));
        }
        return table;
    }

    private static String title(Kind kind) {
        return switch (kind) {
            case KILL -> "`kill -9`";
            case FREEZE -> "Frozen";
            case CUT_OFF -> "Cut off";
            case CUT_FROM_DATABASE -> "Cut off from the database only";
            case CUT_FROM_PEER -> "Cut off from the owner only";
            case REDEPLOY -> "Redeployed, or a member restarted";
        };
    }

    private String cell(Kind kind, Target... targets) {
        List<Duration> lengths =
                sorted(fault -> fault.kind() == kind && List.of(targets).contains(fault.target()));
        return lengths.isEmpty() ? "" : seconds(Collections.max(lengths)) + " (" + lengths.size() + ")";
    }

    private List<Duration> sorted(Predicate<ClusterFault> selected) {
        return pauses.stream()
                .filter(pause -> selected.test(pause.fault()))
                .map(Pause::length)
                .sorted()
                .toList();
    }

    private static String seconds(Duration length) {
        return format("%.1f s", length.toMillis() / 1000.0);
    }
}
