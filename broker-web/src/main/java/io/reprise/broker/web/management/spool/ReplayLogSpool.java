package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.ReplayLogName;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.spi.BrokenPoints;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.replay.ReplayLogCall;
import io.reprise.broker.web.security.ReservedChanges;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The configuration of the replay log. A VPN has at most one. */
record ReplayLogSpool(ReplayLogCall call, ReplayLogAdministration vpn) implements Spool<ReplayLogSettings> {
    @Override
    public Listing list() {
        return new RowListing(
                ReplayLogCall.columns(),
                () -> vpn.replayLogView().stream().map(this::row).toList());
    }

    @Override
    public Optional<Stored<ReplayLogSettings>> find() {
        return vpn.replayLogView()
                .filter(view -> view.name().equals(call.name()))
                .map(this::stored);
    }

    @Override
    public ReplayLogSettings defaults() {
        return ReplayLogSettings.DEFAULTS;
    }

    @Override
    public ReplayLogSettings with(ReplayLogSettings base, Map<String, @Nullable Object> changes) {
        return base.with(changes);
    }

    @Override
    public void checkName(String name) {
        ReplayLogName.of(name);
    }

    @Override
    public Stored<ReplayLogSettings> create(String name, ReplayLogSettings settings) {
        ReservedChanges.checkNew(settings);
        return stored(vpn.createReplayLog(name, settings));
    }

    @Override
    public Stored<ReplayLogSettings> change(ReplayLogSettings settings, long version) {
        find().ifPresent(before -> ReservedChanges.check(before.settings(), settings));
        return stored(vpn.changeReplayLog(call.name(), settings, version));
    }

    @Override
    public List<String> deletionWarnings() {
        return BrokenPoints.warnings(vpn.replayLog().coveredRestorePoints());
    }

    @Override
    public void delete(long version) {
        find().ifPresent(log -> ReservedChanges.checkDeletion(log.settings()));
        vpn.deleteReplayLog(call.name(), version);
    }

    @Override
    public void addFilter(TopicFilter filter) {
        vpn.addReplayLogFilter(call.name(), filter);
    }

    @Override
    public void removeFilter(TopicFilter filter) {
        vpn.removeReplayLogFilter(call.name(), filter);
    }

    private Stored<ReplayLogSettings> stored(ReplayLogView view) {
        return new Stored<>(row(view), view.settings(), view.version(), view.filters());
    }

    private Row row(ReplayLogView view) {
        return new Row(
                view.name(),
                call.attributes(view),
                call.logLinks(List.of(ReplayLogCall.FILTERS), "config", view.name()));
    }
}
