package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryRisk.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Names the consumers whose restart, order or sends a recovery cannot control [LOG.md L50]. It judges by how their work since the point was
 * committed, so they need not be running. The broker cannot see what a consumer does outside its transaction, so each risk is stated with
 * its condition. Blocks on the database.
 */
final class ConsumerRisks {
    private static final int MAX_NAMES = 3;

    private final VpnCore core;
    private final RecoveryOptions options;
    private final Map<Long, Work> byEndpointId = new LinkedHashMap<>();

    /** What one endpoint has acknowledged since the point. */
    private static final class Work {
        final EndpointConfig endpoint;
        long total;
        long unknown;
        long uncoordinated;
        boolean concurrent;
        boolean remote;

        /** Whether a consumer's sends need not join its transaction. Only the broker's own adapter makes one XA branch of both. */
        boolean maySendApart;

        /** Whether such a consumer was seen to send in its transaction nevertheless. */
        boolean sentTogether;

        Work(EndpointConfig endpoint) {
            this.endpoint = endpoint;
        }

        void add(Consumption consumed) {
            Consumption.Commit commit = consumed.commit();
            total++;
            if (commit == null) {
                unknown++;
                return;
            }
            remote |= commit.remote();
            if (!commit.coordinated()) {
                uncoordinated++;
                concurrent |= commit.concurrent();
            }
            if (!commit.coordinated() || commit.remote()) {
                maySendApart = true;
                sentTogether |= consumed.sends() != null;
            }
        }
    }

    private ConsumerRisks(VpnCore core, RecoveryOptions options) {
        this.core = core;
        this.options = options;
    }

    static List<RecoveryRisk> find(
            VpnCore core, StoredPoint point, List<EndpointConfig> endpoints, RecoveryOptions options) {
        return new ConsumerRisks(core, options).since(point, endpoints);
    }

    private List<RecoveryRisk> since(StoredPoint point, List<EndpointConfig> endpoints) {
        endpoints.forEach(endpoint -> byEndpointId.put(endpoint.id(), new Work(endpoint)));
        new AckReader(core).visitInDetail(new CommitRange(point.commitNo() + 1, Long.MAX_VALUE), (group, consumed) -> {
            Work work = byEndpointId.get(group.endpointId());
            if (work != null && group.isLostAfter(point.commitNo())) {
                work.add(consumed);
            }
        });
        byEndpointId.values().removeIf(work -> work.total == 0);
        return byEndpointId.values().stream()
                .flatMap(work -> risks(work).stream())
                .toList();
    }

    private List<RecoveryRisk> risks(Work work) {
        List<RecoveryRisk> risks = new ArrayList<>();
        String name = work.endpoint.name();
        if (work.remote) {
            // With the subject that ApplicationRisks uses, the endpoint is named once.
            String label = work.endpoint.label();
            risks.add(
                    new RecoveryRisk(
                            Kind.NOT_RESTARTED,
                            label,
                            "The broker cannot restart a remote consumer of " + label
                                    + ". If it caches rows or generated ids, it must stop before the restore and start after it."));
        }
        if (!options.parallel() && work.uncoordinated > 0 && (work.concurrent || byEndpointId.size() > 1)) {
            risks.add(
                    new RecoveryRisk(
                            Kind.UNCONTROLLED_ORDER,
                            name,
                            consumer(work) + " acknowledged " + work.uncoordinated + " of " + work.total
                                    + " messages outside a database transaction, while other sessions could work. If it wrote rows for them, the order of the redo can differ from the original."));
        }
        if (options.dropSends() && work.maySendApart && !work.sentTogether) {
            risks.add(
                    new RecoveryRisk(
                            Kind.UNCONTROLLED_SENDS,
                            name,
                            consumer(work)
                                    + " acknowledged messages without sending in the same transaction branch. If it sends separately, as a bean on another server or without a transaction does, those sends are not dropped and come twice."));
        }
        if (work.unknown > 0) {
            risks.add(
                    new RecoveryRisk(
                            Kind.UNCHECKED_WORK,
                            name,
                            consumer(work) + " acknowledged " + work.unknown + " of " + work.total
                                    + " messages before the replay log was created, or with a release before 1.2. Their order and sends are not checked."));
        }
        return risks;
    }

    private String consumer(Work work) {
        String bound = core.dispatchOf(work.endpoint).flows().stream()
                .map(flow -> "'" + ErrorText.truncate(flow.clientName()) + "'")
                .distinct()
                .collect(ErrorText.joiningFirst(MAX_NAMES, ", "));
        return "A consumer of " + work.endpoint.label() + (bound.isEmpty() ? "" : " (now " + bound + ")");
    }
}
