package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.engine.replay.point.ApplicationBean;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells the reader of a plan what will happen to the applications, and which databases to restore.
 *
 * @param restarted the applications that the recovery stops and starts
 */
record ApplicationPlan(ApplicationAccess reader, StoredPoint point, List<String> restarted) {
    private static final String OWN_CODE =
            "The application's start-up code and timers will run on the restored tables; the test kit's rehearseRecovery shows what they change.";

    List<String> describe(List<ApplicationBean> redone) {
        List<String> sentences = new ArrayList<>();
        restarted.forEach(name -> sentences.addAll(restartOf(name)));
        redone.stream()
                .collect(Collectors.groupingBy(ApplicationBean::application, TreeMap::new, Collectors.toList()))
                .forEach((name, beans) -> sentences.add(dataSourcesOf(name, beans)));
        if (!sentences.isEmpty()) {
            sentences.add(OWN_CODE);
        }
        return sentences.stream().distinct().toList();
    }

    private List<String> restartOf(String name) {
        NodeApplications.Answers nodes = reader.nodes();
        List<String> sentences = new ArrayList<>();
        if (!point.applications().contains(name)) {
            sentences.add(
                    "The point does not have " + name
                            + ", whose beans consume its endpoints. Their work is redone too, so their database must be restored to the same moment.");
        }
        nodes.where(name, Predicate.not(DeployedApplication::manual))
                .ifPresent(where ->
                        sentences.add(name + " is stopped on " + where + " before the restore, and started after it."));
        nodes.where(name, DeployedApplication::manual)
                .ifPresent(where -> sentences.add("The broker cannot redeploy " + name + " on " + where
                        + ". Undeploy it before the restore, and deploy it afterwards."));
        if (restarted.stream().map(nodes::named).allMatch(List::isEmpty)) {
            sentences.add((reader.allows(name) ? name : "The application")
                    + " is not deployed. Deploy it after the restore.");
        }
        return sentences;
    }

    private String dataSourcesOf(String name, List<ApplicationBean> beans) {
        if (!reader.allows(name)) {
            return "The work of an application that your roles do not cover is redone too. Each of its databases must be restored.";
        }
        String known = beans.stream()
                .flatMap(bean -> bean.dataSources().stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        boolean isComplete = beans.stream().noneMatch(bean -> bean.dataSources().isEmpty());
        return (known.isEmpty()
                        ? "The broker has not seen which datasources the redone beans of " + name + " write to"
                        : "The redone beans of " + name + " write to " + known
                                + (isComplete ? "" : ", and possibly to others"))
                + ". Each must be restored.";
    }
}
