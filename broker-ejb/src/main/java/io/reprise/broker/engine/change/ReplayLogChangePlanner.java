package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.LogHolds;
import io.reprise.broker.engine.commit.ReplayLogTrim;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.ConfigurationWrites;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.store.ReplayLogFilterEntity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans the creation, change, deletion or replacement of a VPN's replay log. Used only by the committer thread. */
record ReplayLogChangePlanner(String vpn, EndpointDirectory directory) {

    ConfigurationPlan plan(Difference<ReplayLogConfig> difference, VpnState state, long nowMillis) {
        ReplayLogConfig before = difference.before();
        ReplayLogConfig after = difference.after();
        return new ConfigurationPlan(
                before == null ? List.of() : withReplayFailures(trimEffects(before, after, state), state, nowMillis),
                writes -> write(writes, difference),
                () -> directory.putReplayLog(after));
    }

    /** Throws if the change would take messages from a recovery. */
    static void requireUnneeded(
            Difference<ReplayLogConfig> difference, VpnState state, LogHolds holds, long nowMillis) {
        ReplayLogConfig before = difference.before();
        ReplayLogConfig after = difference.after();
        if (before == null) {
            return;
        }
        if (after == null || !after.name().equals(before.name())) {
            holds.refusalOfDeletion(before.label()).ifPresent(Rejected::orThrow);
            return;
        }
        long quotaBytes = after.settings().maxSpoolBytes();
        if (quotaBytes < before.settings().maxSpoolBytes()) {
            holds.refusalOfTrim(
                            "lower the quota of " + before.label(),
                            state,
                            () -> ReplayLogTrim.beyondQuota(state, quotaBytes).throughMsgId())
                    .ifPresent(Rejected::orThrow);
        }
        long cutoffMillis = ReplayLogTrim.ageCutoffMillis(after.settings(), nowMillis);
        if (cutoffMillis > ReplayLogTrim.ageCutoffMillis(before.settings(), nowMillis)) {
            holds.refusalOfTrim(
                            "lower maxMsgAge of " + before.label(),
                            state,
                            () -> state.entries()
                                    .logged()
                                    .olderThan(cutoffMillis)
                                    .throughMsgId())
                    .ifPresent(Rejected::orThrow);
        }
    }

    private static List<Effect> trimEffects(ReplayLogConfig before, @Nullable ReplayLogConfig after, VpnState state) {
        if (after == null || !after.name().equals(before.name())) {
            return ReplayLogTrim.everything(state);
        }
        return after.settings().maxSpoolBytes() >= before.settings().maxSpoolBytes()
                ? List.of()
                : ReplayLogTrim.toQuota(state, after.settings().maxSpoolBytes());
    }

    /** Adds effects that fail the replays which still need the trimmed messages. */
    private List<Effect> withReplayFailures(List<Effect> trim, VpnState state, long nowMillis) {
        List<Effect> all = new ArrayList<>(trim);
        for (Effect effect : trim) {
            if (effect instanceof Trimmed trimmed) {
                all.addAll(ReplayFailureEffects.logModified(state, directory, trimmed.throughMsgId(), nowMillis));
            }
        }
        return all;
    }

    private void write(ConfigurationWrites writes, Difference<ReplayLogConfig> difference) {
        ReplayLogConfig before = difference.before();
        ReplayLogConfig after = difference.after();
        List<ReplayLogFilterEntity> oldFilters = before == null ? List.of() : before.toFilterEntities(vpn);
        List<ReplayLogFilterEntity> newFilters = after == null ? List.of() : after.toFilterEntities(vpn);
        without(oldFilters, newFilters).forEach(writes::delete);
        boolean sameLog = before != null && after != null && before.name().equals(after.name());
        if (before != null && !sameLog) {
            writes.delete(before.toEntity(vpn));
        }
        if (after != null && sameLog) {
            writes.update(after.toEntity(vpn));
        } else if (after != null) {
            writes.insert(after.toEntity(vpn));
        }
        without(newFilters, oldFilters).forEach(writes::insert);
    }

    private static List<ReplayLogFilterEntity> without(
            List<ReplayLogFilterEntity> all, List<ReplayLogFilterEntity> others) {
        Set<String> excluded = new HashSet<>();
        others.forEach(each -> excluded.add(each.filter()));
        return all.stream().filter(each -> !excluded.contains(each.filter())).toList();
    }
}
