package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.point.ApplicationBean;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what the deployed applications put at risk in a recovery: one that is not restarted, and a bean whose work is not redone. */
final class ApplicationRisks {
    private static final String REFILL =
            "If its table is in the restored database, restart it after the restore, to refill the table.";

    private final VpnCore core;
    private final NodeApplications.Answers nodes;
    private final List<EndpointConfig> endpoints;
    private final FreshStart freshStart;
    private final List<ApplicationBean> beans;

    /** The applications and datasources of the beans that are recovered. */
    private final Set<String> applications = new HashSet<>();

    private final Set<String> dataSources = new HashSet<>();

    ApplicationRisks(
            VpnCore core, NodeApplications.Answers nodes, List<EndpointConfig> endpoints, FreshStart freshStart) {
        this.core = core;
        this.nodes = nodes;
        this.endpoints = endpoints;
        this.freshStart = freshStart;
        this.beans = ApplicationBean.allOf(core, nodes);
        applications.addAll(freshStart.applications());
        beans.stream().filter(this::isRecovered).forEach(bean -> {
            applications.add(bean.application());
            dataSources.addAll(bean.dataSources());
        });
    }

    /** Leaves out the point's applications, which are yet to be restarted. */
    List<RecoveryRisk> beforeRestart(StoredPoint point) {
        Set<Long> workedIds = workedIn(new CommitRange(point.commitNo() + 1, Long.MAX_VALUE));
        return RiskLists.join(
                certainLosses(workedIds), find(application -> !freshStart.restarts(application), workedIds));
    }

    /** Names the applications that run at the end of the restore. */
    List<RecoveryRisk> notStopped() {

        List<RecoveryRisk> risks = new ArrayList<>();
        for (String name : freshStart.applications()) {
            nodes.where(name, application -> !application.stopped())
                    .ifPresent(
                            where -> risks.add(
                                    new RecoveryRisk(
                                            RecoveryRisk.Kind.NOT_STOPPED,
                                            name,
                                            name + " was not stopped on " + where
                                                    + ". If it started before the end of the restore, it can have written old data to the restored tables.")));
        }
        return risks;
    }

    /** Adds to the known risks. The redo has shown which datasources its beans use, and a node that missed the restart may have come back. */
    List<RecoveryRisk> afterRedo(List<RecoveryRisk> known, Optional<CommitRange> lost) {
        return RiskLists.join(
                certainLosses(lost.map(this::workedIn).orElse(Set.of())),
                RiskLists.join(known, find(application -> true, Set.of())));
    }

    private Set<Long> workedIn(CommitRange commits) {
        Set<Long> endpointIds = new HashSet<>();
        if (!applications.isEmpty() && !beans.stream().allMatch(this::isRecovered)) {
            LogReader.translatingReadFailures(
                    () -> new AckReader(core).visit(commits, (group, msgId) -> endpointIds.add(group.endpointId())));
        }
        return endpointIds;
    }

    private List<RecoveryRisk> certainLosses(Set<Long> workedIds) {
        return losses(beans.stream().filter(bean -> hasWorked(bean, workedIds) && sharesDataSource(bean)), workedIds);
    }

    /** Lists the beans that are known to have been idle last. */
    private List<RecoveryRisk> losses(Stream<ApplicationBean> candidates, Set<Long> workedIds) {
        return candidates
                .filter(bean -> !isRecovered(bean) && !isRefilled(bean))
                .sorted(Comparator.comparing(
                                (ApplicationBean bean) -> bean.endpoint().isPresent() && !hasWorked(bean, workedIds))
                        .thenComparing(bean -> !sharesDataSource(bean))
                        .thenComparing(bean -> !hasWorked(bean, workedIds)))
                .flatMap(bean -> describeLoss(bean, workedIds)
                        .map(loss -> new RecoveryRisk(
                                RecoveryRisk.Kind.UNRECOVERED_BEAN,
                                bean.label(),
                                bean.describeOmission() + " " + (bean.mirror() ? REFILL : loss)))
                        .stream())
                .toList();
    }

    private boolean sharesDataSource(ApplicationBean bean) {
        return !Collections.disjoint(bean.dataSources(), dataSources);
    }

    /** @param workedIds the endpoints that have consumed a message since the point */
    private List<RecoveryRisk> find(Predicate<DeployedApplication> judged, Set<Long> workedIds) {
        List<RecoveryRisk> risks = new ArrayList<>();
        for (String name : new TreeSet<>(applications)) {
            nodes.where(name, judged.and(freshStart::isStale).and(application -> !application.stopped()))
                    .ifPresent(
                            where -> risks.add(
                                    notRestarted(
                                            name,
                                            name + " has not been restarted on " + where
                                                    + ". If it caches rows or generated ids, it needs a restart between the restore and the redo.")));
        }
        nodes.silentNodes()
                .forEach(node -> risks.add(notRestarted(
                        node, "The applications on " + node + " are unknown, because it did not list them.")));
        otherConsumers()
                .forEach(
                        label -> risks.add(
                                notRestarted(
                                        label,
                                        "The broker cannot restart a consumer of " + label + " outside "
                                                + String.join(" and ", freshStart.applications())
                                                + ". If it caches rows or generated ids, it needs a restart between the restore and the redo.")));
        risks.addAll(losses(beans.stream(), workedIds));
        return risks;
    }

    private static RecoveryRisk notRestarted(String subject, String text) {
        return new RecoveryRisk(RecoveryRisk.Kind.NOT_RESTARTED, subject, text);
    }

    /** Names the endpoints that a running application's point has beside those of beans. */
    private Stream<String> otherConsumers() {
        return nodes.all()
                        .filter(freshStart::restarts)
                        .noneMatch(application -> application.running() || application.stopped())
                ? Stream.empty()
                : endpoints.stream()
                        .filter(endpoint -> beans.stream().noneMatch(bean -> bean.consumes(endpoint)))
                        .map(EndpointConfig::label);
    }

    /** A bean's datasources are known only after a transaction. Until then, it is enough that it has worked, or belongs to a recovered application. */
    private Optional<String> describeLoss(ApplicationBean bean, Set<Long> workedIds) {
        if (bean.dataSources().isEmpty() || dataSources.isEmpty()) {
            return applications.contains(bean.application()) || hasWorked(bean, workedIds)
                    ? Optional.of((bean.known() ? "If" : "Otherwise, if")
                            + " it writes to the restored database, its rows since the backup are lost.")
                    : Optional.empty();
        }
        return bean.dataSources().stream()
                .filter(dataSources::contains)
                .findFirst()
                .map(name -> "It also uses " + name + ", so its rows since the backup can be lost.");
    }

    /** If the restart fails, that is a risk of its own. */
    private boolean isRefilled(ApplicationBean bean) {
        return bean.mirror() && freshStart.applications().contains(bean.application());
    }

    private boolean isRecovered(ApplicationBean bean) {
        return endpoints.stream().anyMatch(bean::consumes);
    }

    private static boolean hasWorked(ApplicationBean bean, Set<Long> workedIds) {
        return bean.endpoint().filter(own -> workedIds.contains(own.id())).isPresent();
    }
}
