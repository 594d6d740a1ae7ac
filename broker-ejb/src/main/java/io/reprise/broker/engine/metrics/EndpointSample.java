package io.reprise.broker.engine.metrics;

import io.reprise.broker.engine.deliver.ConsumerTrouble;
import io.reprise.broker.engine.deliver.DueMessages;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.redelivery.ConditionCheck;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.Severity;

/** What memory says about one endpoint at a scrape. */
record EndpointSample(
        EndpointDispatch dispatch,
        EndpointSummary stored,
        DispatchMetrics metrics,
        DueMessages due,
        EndpointCondition condition) {

    /** An endpoint's claim to series, strongest first. */
    enum Rank {
        CRITICAL,
        TROUBLED,
        ORDINARY,
        /** An MQTT session without a connection, whose messages are meant to wait. */
        ASLEEP;

        boolean isTrouble() {
            return this == CRITICAL || this == TROUBLED;
        }
    }

    static EndpointSample of(VpnEpoch epoch, EndpointDispatch dispatch) {
        EndpointCondition condition = ConditionCheck.of(epoch, dispatch).condition();
        return epoch.core()
                .dispatch()
                .betweenEntries(() -> new EndpointSample(
                        dispatch, dispatch.storedSummary(), dispatch.metrics(), dispatch.due(), condition));
    }

    EndpointConfig config() {
        return dispatch.config();
    }

    /** An unavailable database says nothing about one endpoint. */
    private static Severity severityOf(EndpointCondition condition) {
        return condition == EndpointCondition.UNAVAILABLE ? Severity.OK : condition.severity();
    }

    Rank rank() {
        Severity severity = severityOf(condition);
        if (severity == Severity.CRITICAL) {
            return Rank.CRITICAL;
        }
        if (EndpointName.isMqttSession(config().name()) && metrics.flows() == 0) {
            return severity == Severity.WARNING && condition != EndpointCondition.NO_CONSUMER
                    ? Rank.TROUBLED
                    : Rank.ASLEEP;
        }
        return severity == Severity.WARNING || dispatch.setbacks().hasRecent() || hasPendingFailures()
                ? Rank.TROUBLED
                : Rank.ORDINARY;
    }

    private boolean hasPendingFailures() {
        return due.retrying() >= ConsumerTrouble.MIN_FAILURES;
    }
}
