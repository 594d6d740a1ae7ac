package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.state.VpnState;
import java.util.function.Function;

/** A configuration change. The {@link Committer} plans it, and stores it in a database transaction of its own [LOG.md L6]. */
final class ConfigurationOperation extends Operation {
    private final Function<VpnState, ConfigurationPlan> planner;

    /**
     * @param planner validates the change against the current state on the committer thread; it throws a {@link
     *     io.reprise.broker.model.error.BrokerException} to reject the change
     */
    ConfigurationOperation(Function<VpnState, ConfigurationPlan> planner, long timeoutMillis) {
        super(timeoutMillis);
        this.planner = planner;
    }

    ConfigurationPlan plan(VpnState state) {
        return planner.apply(state);
    }

    /** Never shares a commit with other operations. */
    @Override
    protected boolean decide(Draft draft) {
        return false;
    }
}
