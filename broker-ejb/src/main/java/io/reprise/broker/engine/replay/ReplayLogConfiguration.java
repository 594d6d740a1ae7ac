package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.ReplayLogSteps;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Configures a VPN's replay log. Each change is stored in one database transaction [LOG.md L6]. Thread-safe. */
record ReplayLogConfiguration(CallScope scope) implements ReplayLogAdministration {

    @Override
    public Optional<ReplayLogView> replayLogView() {
        return Optional.ofNullable(scope.directory().replayLog()).map(ReplayLogConfig::view);
    }

    @Override
    public ReplayLog replayLog() {
        return new EngineReplayLog(scope);
    }

    private void commit(Consumer<ReplayLogSteps> step) {
        ConfigurationDraft.commit(scope.core(), draft -> step.accept(new ReplayLogSteps(draft)));
    }

    private ReplayLogView commitAndView(Function<ReplayLogSteps, ReplayLogConfig> step) {
        return ConfigurationDraft.commitAndGet(scope.core(), draft -> step.apply(new ReplayLogSteps(draft)))
                .view();
    }

    @Override
    public ReplayLogView createReplayLog(String name, ReplayLogSettings settings) {
        ReplayLogSteps.requireValid(name, settings);
        return commitAndView(steps -> steps.create(name, settings));
    }

    @Override
    public ReplayLogView changeReplayLog(String name, ReplayLogSettings settings, long expectedVersion) {
        ReplayLogSteps.requireValid(name, settings);
        return commitAndView(steps -> steps.change(name, settings, expectedVersion));
    }

    @Override
    public void deleteReplayLog(String name, long expectedVersion) {
        commit(steps -> steps.delete(name, expectedVersion));
    }

    /** A filter affects only future publishes, not the messages that are already logged. */
    @Override
    public void addReplayLogFilter(String name, TopicFilter filter) {
        commit(steps -> steps.addFilter(name, filter));
    }

    @Override
    public void removeReplayLogFilter(String name, TopicFilter filter) {
        commit(steps -> steps.removeFilter(name, filter));
    }
}
