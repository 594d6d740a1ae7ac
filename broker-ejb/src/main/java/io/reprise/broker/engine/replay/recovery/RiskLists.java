package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.model.replay.RecoveryRisk;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Bounds the risks of a recovery. Their order is kept, so the gravest must come first. */
final class RiskLists {
    /** More are stored than shown, so that the rest can be counted when later findings are added. */
    private static final int MAX_STORED_PER_KIND = 200;

    private RiskLists() {}

    /** Keeps the first risk for each kind and subject. */
    static List<RecoveryRisk> join(List<RecoveryRisk> first, List<RecoveryRisk> second) {
        Map<RecoveryRisk.Kind, Set<String>> subjects = new EnumMap<>(RecoveryRisk.Kind.class);
        List<RecoveryRisk> joined = new ArrayList<>();
        for (RecoveryRisk risk : Stream.concat(first.stream(), second.stream()).toList()) {
            Set<String> seen = subjects.computeIfAbsent(risk.kind(), kind -> new HashSet<>());
            if (seen.size() < MAX_STORED_PER_KIND && seen.add(risk.subject())) {
                joined.add(risk);
            }
        }
        return List.copyOf(joined);
    }

    /** Returns the first risks of each kind, and one that counts the others. */
    static List<RecoveryRisk> shorten(List<RecoveryRisk> all) {
        Map<RecoveryRisk.Kind, Integer> counts = new EnumMap<>(RecoveryRisk.Kind.class);
        List<RecoveryRisk> shown = new ArrayList<>();
        for (RecoveryRisk risk : all) {
            if (counts.merge(risk.kind(), 1, Integer::sum) <= RecoveryRisk.MAX_PER_KIND) {
                shown.add(risk);
            }
        }
        counts.values().removeIf(count -> count <= RecoveryRisk.MAX_PER_KIND);
        counts.forEach((kind, count) -> shown.add(new RecoveryRisk(
                kind,
                "",
                "Further risks of the kind '" + kind.text() + "' that are not listed: "
                        + (count < MAX_STORED_PER_KIND ? "" : "at least ") + (count - RecoveryRisk.MAX_PER_KIND)
                        + ".")));
        return List.copyOf(shown);
    }
}
