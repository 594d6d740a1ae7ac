package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.RouteFinder;
import io.reprise.broker.engine.log.ReplayRoutes;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/** Chooses the routes with which a replay starts [LOG.md L23]. Used only by the committer thread. */
public record StartingRoutes(VpnCore core) {

    /** Returns the scope with the endpoint's present routes. */
    public ReplayScope fix(ReplayPlan plan, EndpointConfig endpoint) {
        if (plan.scope().consumed() != null) {
            return plan.scope();
        }
        ReplayRoutes routes = finder().routesTo(endpoint, endpoint.routingFilters());
        return plan.scope()
                .with(plan.byClient() ? routes.toQueueCreatedAt(endpoint.createdMillis()) : routes.forAllAges());
    }

    /** Returns the routes of a scope that {@link #fix} returned. A replay that started at format level 1 has stored none. */
    public ReplayRoutes of(ReplayScope scope, EndpointConfig endpoint, List<TopicFilter> filters) {
        return scope.routes() == null ? finder().unstoredRoutesTo(endpoint, filters) : scope.routes();
    }

    private RouteFinder finder() {
        return RouteFinder.of(core.directory(), core.routing());
    }
}
