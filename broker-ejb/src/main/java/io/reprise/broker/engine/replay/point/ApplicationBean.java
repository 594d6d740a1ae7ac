package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A message-driven bean of an application, on all the nodes that have it.
 *
 * @param endpoint empty unless it is known to consume a durable endpoint of this VPN
 * @param known whether it has been active since it was deployed. Otherwise it can consume any endpoint
 * @param mirror whether it mirrors snapshots, and so refills its table whenever it starts
 */
public record ApplicationBean(
        String application,
        String className,
        Optional<EndpointConfig> endpoint,
        boolean known,
        boolean mirror,
        Set<String> dataSources) {
    /** Returns one for each bean and endpoint. A bean that only some nodes have activated counts as active. */
    public static List<ApplicationBean> allOf(VpnCore core, NodeApplications.Answers nodes) {
        Map<String, ApplicationBean> beans = new TreeMap<>();
        for (DeployedApplication application : nodes.all().toList()) {
            for (DeployedApplication.Bean found : application.beans()) {
                ApplicationBean bean = new ApplicationBean(
                        application.name(),
                        found.className(),
                        endpointOf(core, found),
                        !found.vpnName().isEmpty(),
                        found.mirror(),
                        new TreeSet<>());
                String key =
                        bean.label() + bean.endpoint.map(EndpointConfig::label).orElse("") + bean.mirror;
                beans.computeIfAbsent(key, absent -> bean).dataSources.addAll(found.dataSources());
            }
        }
        Set<String> active = beans.values().stream()
                .filter(bean -> bean.endpoint.isPresent())
                .map(ApplicationBean::label)
                .collect(Collectors.toSet());
        return beans.values().stream()
                .filter(bean -> bean.endpoint.isPresent() || !active.contains(bean.label()))
                .toList();
    }

    private static Optional<EndpointConfig> endpointOf(VpnCore core, DeployedApplication.Bean bean) {
        return bean.vpnName().equals(core.store().vpn())
                ? Optional.ofNullable(core.directory().resolve(bean.kind(), bean.endpointName()))
                        .filter(endpoint -> !endpoint.isTemporary())
                : Optional.empty();
    }

    public String label() {
        return className + " of " + application;
    }

    /** Returns the application in a {@link #label}. */
    public static String applicationIn(String label) {
        return label.replaceFirst("^\\S* of ", "");
    }

    public boolean consumes(EndpointConfig other) {
        return endpoint.filter(own -> own.id() == other.id()).isPresent();
    }

    /** Says why a recovery without its endpoint does not redo its work. */
    public String describeOmission() {
        if (mirror) {
            return "Bean " + label() + " is a mirror, and the recovery does not restart its application.";
        }
        if (!known) {
            return "Bean " + label()
                    + " has not been active on this broker since it was deployed, so its endpoint is unknown. Its work is redone only if that endpoint is recovered.";
        }
        return "Bean " + label()
                + endpoint.map(own -> " consumes " + own.label() + ", which is not recovered.")
                        .orElse(" is not active on a durable endpoint of this VPN, so its work is not redone.");
    }
}
