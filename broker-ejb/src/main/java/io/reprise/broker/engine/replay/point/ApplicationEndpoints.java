package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePointPreview;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.List;

/** Finds the endpoints of a new restore point from the names of its applications. Blocks on the other nodes. */
final class ApplicationEndpoints {
    private ApplicationEndpoints() {}

    /** @param others the endpoints of further consumers, and the queues to leave out */
    static RestorePointPreview find(VpnCore core, ApplicationAccess access, List<String> given, EndpointNames others) {
        if (given.isEmpty()) {
            return new RestorePointPreview(given, ChosenEndpoints.canonical(core, others), List.of());
        }
        NodeApplications.Answers nodes = access.nodes().requireAll();
        List<String> names =
                given.stream().map(name -> fullName(name, access)).distinct().toList();
        List<ApplicationBean> beans = ApplicationBean.allOf(core, nodes).stream()
                .filter(bean -> names.contains(bean.application()))
                .toList();
        EndpointNames endpoints = ChosenEndpoints.namesOf(
                        beans.stream().flatMap(bean -> bean.endpoint().stream()).toList())
                .and(others.named());
        if (endpoints.equals(EndpointNames.ALL)) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "No bean of " + String.join(" or ", names) + " is active on a durable endpoint of VPN '"
                            + core.store().vpn()
                            + "'. Choose its beans' VPN, or name the endpoints of its other consumers");
        }
        return new RestorePointPreview(
                names,
                ChosenEndpoints.without(core, endpoints, others.leftOutQueues()),
                beans.stream()
                        .filter(bean -> bean.endpoint().isEmpty() && !bean.mirror())
                        .map(ApplicationBean::describeOmission)
                        .toList());
    }

    /** Also accepts {@code shop} and {@code target/shop.war} for {@code shop.war}. Another team's application looks like a missing one. */
    private static String fullName(String given, ApplicationAccess access) {
        String name = given.substring(given.lastIndexOf('/') + 1).strip();
        List<String> running = access.nodes()
                .all()
                .filter(DeployedApplication::running)
                .map(DeployedApplication::name)
                .distinct()
                .filter(access::allows)
                .sorted()
                .toList();
        List<String> matches = running.contains(name)
                ? List.of(name)
                : running.stream()
                        .filter(full -> full.replaceFirst("\\.[ejw]ar$", "").equals(name))
                        .toList();
        if (matches.size() > 1) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "application '" + name + "'",
                    "it is ambiguous",
                    String.join(", ", matches));
        }
        if (!matches.isEmpty()) {
            return matches.get(0);
        }
        String problem = access.isVpnOnly()
                ? "is not among yours. " + access.rule()
                : "does not run on any of the broker's servers";
        throw new BrokerException(
                ErrorCode.NOT_FOUND,
                "application '" + ErrorText.truncate(given) + "' " + problem + ". Running: "
                        + (running.isEmpty() ? "none" : String.join(", ", running)));
    }
}
