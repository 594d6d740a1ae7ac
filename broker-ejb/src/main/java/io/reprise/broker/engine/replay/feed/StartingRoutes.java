package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.RouteFinder;
import io.reprise.broker.engine.log.ReplayRoutes;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Optional;

/** Chooses the routes with which a replay starts [LOG.md L23]. Used only by the committer thread. */
public record StartingRoutes(VpnCore core) {

    /** Returns the scope with the endpoint's present routes, if the format level can store them. */
    public ReplayScope fix(ReplayPlan plan, EndpointConfig endpoint) {
        if (plan.scope().consumed() != null || !core.formatLevel().allows(FormatLevel.TWO)) {
            return plan.scope();
        }
        ReplayRoutes routes = finder().routesTo(endpoint, endpoint.routingFilters());
        return plan.scope().with(plan.byClient() ? routes : routes.forAllAges());
    }

    /** Returns the routes of a scope that {@link #fix} returned. */
    public ReplayRoutes of(ReplayScope scope, EndpointConfig endpoint, List<TopicFilter> filters) {
        return scope.routes() == null ? finder().unstoredRoutesTo(endpoint, filters) : scope.routes();
    }

    /** Level 1 cannot store that a client started a replay, so it is refused if that would make a difference. So is a selector prefix. */
    public Optional<Rejected> refusal(ReplayPlan plan, EndpointConfig endpoint) {
        try {
            SelectorParser.requireStorable(plan.scope().selector(), core.formatLevel());
        } catch (BrokerException e) {
            return Optional.of(new Rejected(e.code(), String.valueOf(e.getMessage())));
        }
        if (!plan.byClient() || core.formatLevel().allows(FormatLevel.TWO)) {
            return Optional.empty();
        }
        return finder().routesTo(endpoint, endpoint.routingFilters()).diverts().stream()
                .filter(divert -> hasMessagesBefore(plan, divert.sinceMillis()))
                .findAny()
                .map(divert -> new Rejected(
                        ErrorCode.NOT_ALLOWED,
                        "A client's replay of " + endpoint.label()
                                + " cannot include messages that are older than one of its diverts. Let an administrator"
                                + " start it, or run 'reprise upgrade finalize'"));
    }

    private boolean hasMessagesBefore(ReplayPlan plan, long timeMillis) {
        return core.entries().logged().olderThan(timeMillis).throughMsgId() > plan.fromMsgId();
    }

    private RouteFinder finder() {
        return RouteFinder.of(core.directory(), core.routing());
    }
}
