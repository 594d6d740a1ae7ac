package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.engine.replay.point.ApplicationBean;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what the deployed applications put at risk in a recovery: one that is not restarted, and a bean whose work is not redone. */
final class ApplicationRisks {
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
        Set<Long> workedIds = new HashSet<>();
        if (!applications.isEmpty() && !beans.stream().allMatch(this::isRecovered)) {
            new AckReader(core)
                    .visit(
                            new CommitRange(point.commitNo() + 1, Long.MAX_VALUE),
                            (group, msgId) -> workedIds.add(group.endpointId()));
        }
        return find(application -> !freshStart.restarts(application), workedIds);
    }

    /** The redo has shown which datasources its beans use, and a node that missed the restart may have come back. */
    List<RecoveryRisk> afterRedo() {
        return find(application -> true, Set.of());
    }

    /** Tells the reader of a plan what will happen to the point's applications. */
    List<String> announcements(ApplicationAccess reader) {
        List<String> sentences = new ArrayList<>();
        for (String name : freshStart.applications()) {
            Predicate<DeployedApplication> automatic =
                    application -> application.restartProblem().isEmpty();
            nodesWith(name, automatic)
                    .ifPresent(
                            where -> sentences.add("After the restore, " + name + " is redeployed on " + where + "."));
            nodesWith(name, automatic.negate())
                    .ifPresent(where -> sentences.add("The broker cannot redeploy " + name + " on " + where
                            + ". The redo will wait, and ask you to restart it."));
            if (nodes.all().noneMatch(freshStart::restarts)) {
                sentences.add((reader.allows(name) ? name : "The application")
                        + " is not deployed. Deploy it after the restore.");
            }
        }
        return sentences;
    }

    /** @param workedIds the endpoints that have consumed a message since the point */
    private List<RecoveryRisk> find(Predicate<DeployedApplication> judged, Set<Long> workedIds) {
        List<RecoveryRisk> risks = new ArrayList<>();
        for (String name : new TreeSet<>(applications)) {
            nodesWith(name, judged.and(freshStart::isStale))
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
        beans.stream()
                .filter(bean -> !isRecovered(bean))
                .forEach(bean -> describeLoss(bean, workedIds)
                        .ifPresent(loss -> risks.add(new RecoveryRisk(
                                RecoveryRisk.Kind.UNRECOVERED_BEAN,
                                bean.label(),
                                bean.describeOmission() + " " + loss))));
        return risks;
    }

    private static RecoveryRisk notRestarted(String subject, String text) {
        return new RecoveryRisk(RecoveryRisk.Kind.NOT_RESTARTED, subject, text);
    }

    /** Names the endpoints that a running application's point has beside those of beans. */
    private Stream<String> otherConsumers() {
        return nodes.all().filter(freshStart::restarts).noneMatch(DeployedApplication::running)
                ? Stream.empty()
                : endpoints.stream()
                        .filter(endpoint -> beans.stream().noneMatch(bean -> bean.consumes(endpoint)))
                        .map(EndpointConfig::label);
    }

    /** A bean's datasources are known only after a transaction. Until then, it is enough that it has worked, or belongs to a recovered application. */
    private Optional<String> describeLoss(ApplicationBean bean, Set<Long> workedIds) {
        if (bean.dataSources().isEmpty() || dataSources.isEmpty()) {
            return applications.contains(bean.application())
                            || bean.endpoint()
                                    .filter(own -> workedIds.contains(own.id()))
                                    .isPresent()
                    ? Optional.of("If it writes to the restored database, its rows since the backup are lost.")
                    : Optional.empty();
        }
        return bean.dataSources().stream()
                .filter(dataSources::contains)
                .findFirst()
                .map(name -> "It also uses " + name + ", so its rows since the backup can be lost.");
    }

    private boolean isRecovered(ApplicationBean bean) {
        return endpoints.stream().anyMatch(bean::consumes);
    }

    private Optional<String> nodesWith(String name, Predicate<DeployedApplication> condition) {
        return nodes.byNode().entrySet().stream()
                .filter(node -> node.getValue().stream()
                        .anyMatch(
                                condition.and(application -> application.name().equals(name))))
                .map(Map.Entry::getKey)
                .reduce((first, second) -> first + ", " + second);
    }
}
