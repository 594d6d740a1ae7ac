package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.DefaultsCommands;
import io.reprise.broker.cli.endpoint.MissingDefaults;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.spi.management.ProductionVpn;
import io.reprise.broker.model.vpn.Broker;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives each VPN those settings of {@link ProductionVpn} that it lacks. Closing comes last, so an operator who declines it has all the rest.
 *
 * @param state the server before the installation
 */
record ProductionVpns(Session session, ServerTarget target, ServerState state, KnownClients clients) {
    private static final String QUOTA = VpnAttributes.MAX_SPOOL_USAGE.name();
    private static final String SNAPSHOT_QUOTA = VpnAttributes.MAX_SNAPSHOT_USAGE.name();
    private static final String RESERVE = VpnAttributes.SPOOL_RESERVE_PERCENT.name();
    private static final String CLOSED = VpnAttributes.CLOSED.name();
    private static final long BYTES_PER_MEGABYTE = 1_000_000;
    private static final long MAX_QUOTA_MEGABYTES = 6_000_000;

    /**
     * Reports as much of the plan as can be known before the installation.
     *
     * @param deployed whether the server already has this release's broker
     */
    void plan(Administrator administrator, boolean deployed) throws InterruptedException {
        target.begin(
                "Production",
                "give " + session.vpnOption().map(name -> "VPN '" + name + "'").orElse("each VPN")
                        + " the retry defaults, quota, reserve and replay log that it lacks, and close it");
        if (target.runningAt().isPresent() && state.hasBroker() && state.hasHttpListener()) {
            try (BrokerHttp http = administrator.connectTo(target.runningAt().get())) {
                if (!deployed) {
                    open(selected(http)).forEach(this::nameClients);
                } else if (target.isDryRun()) {
                    apply(http);
                }
            } catch (CommandFailure unavailable) {
                // The installation may be what repairs the broker, or adds the user.
                target.report("Warning", "cannot read the VPNs and their clients: " + unavailable.getMessage());
            }
        } else if (target.isDryRun()) {
            nameConfiguredClients();
        }
    }

    private void nameConfiguredClients() {
        Set<String> users = clients.withoutRoleFor(session.vpnOption().orElse(Broker.DEFAULT_VPN));
        if (!users.isEmpty()) {
            target.report(
                    "Warning",
                    "a closed VPN shuts out these users, unless it has their client usernames: "
                            + String.join(", ", users));
        }
    }

    void apply(BrokerHttp http) throws InterruptedException {
        JsonObject properties =
                Fields.child(Fields.child(http.get("/SEMP/v2/monitor/diagnostics"), "data"), "systemProperties");
        nameMissingExceptions(Fields.text(properties, ProductionProperty.OUTAGE_EXCEPTIONS.name()));
        if (Fields.text(properties, "reprise.engine.definitionsConflict")
                .strip()
                .matches("(?i)replace|fail")) {
            target.leave(
                    "put the VPNs' production settings into the definitions file, whose conflict policy allows no others; see docs/installation.md");
            return;
        }
        List<Semp> vpns = selected(http);
        for (Semp vpn : vpns) {
            new RoundTrip(http, vpn.vpn()).awaitReady();
            setQuota(vpn);
            createReplayLog(vpn);
        }
        vpns.forEach(this::setSnapshotQuota);
        vpns.forEach(this::setReserve);
        vpns.forEach(this::setRetryDefaults);
        close(open(vpns));
    }

    /** The operator's list stays, but may have been written for the database alone. */
    private void nameMissingExceptions(String own) {
        List<String> missing = Stream.of(
                        ProductionProperty.OUTAGE_EXCEPTIONS.value().split(","))
                .filter(name -> !own.contains(name))
                .toList();
        if (!missing.isEmpty() && !own.strip().matches("(?i)|none")) {
            target.leave("add " + String.join(",", missing) + " to your " + ProductionProperty.OUTAGE_EXCEPTIONS.name()
                    + ", unless it names a superclass");
        }
    }

    private List<Semp> selected(BrokerHttp http) {
        return session.vpnOption().map(name -> List.of(new Semp(http, name))).orElseGet(() -> all(http));
    }

    private static List<Semp> all(BrokerHttp http) {
        return new Semp(http, Broker.DEFAULT_VPN)
                .listGlobal("/msgVpns").stream()
                        .map(row -> new Semp(http, Fields.text(row, "msgVpnName")))
                        .toList();
    }

    private static List<Semp> open(List<Semp> vpns) {
        return vpns.stream()
                .filter(vpn -> !vpn.config("").getBoolean(CLOSED, false))
                .toList();
    }

    /** The quota must neither refuse messages at once, nor undercut one that the operator gave an endpoint. */
    private void setQuota(Semp vpn) {
        JsonObject current = vpn.monitor("");
        if (Fields.number(current, QUOTA) > 0) {
            keep(vpn, "its quota of " + Fields.number(current, QUOTA) + " MB");
            return;
        }
        long neededBytes = Stream.of("/queues", "/topicEndpoints")
                .flatMap(collection -> vpn.list(collection).stream())
                .mapToLong(endpoint -> Fields.number(endpoint, "quotaBytes"))
                .reduce(Fields.number(current, "spooledBytes"), Math::max);
        long megabytes = roomFor(neededBytes, ProductionVpn.SPOOL_QUOTA_MEGABYTES);
        if (give(vpn, "a quota of " + megabytes + " MB")) {
            vpn.change("", Map.of(QUOTA, megabytes));
        }
    }

    private void setSnapshotQuota(Semp vpn) {
        JsonObject current = vpn.monitor("");
        long megabytes = roomFor(Fields.number(current, "storedSnapshotBytes"), ProductionVpn.SNAPSHOT_QUOTA_MEGABYTES);
        if (Fields.number(current, SNAPSHOT_QUOTA) > 0) {
            keep(vpn, "its snapshot quota of " + Fields.number(current, SNAPSHOT_QUOTA) + " MB");
        } else if (give(vpn, "a snapshot quota of " + megabytes + " MB")) {
            vpn.change("", Map.of(SNAPSHOT_QUOTA, megabytes));
        }
    }

    private void setReserve(Semp vpn) {
        long percent = Fields.number(vpn.config(""), RESERVE);
        if (percent > 0) {
            keep(vpn, "its reserve of " + percent + " %");
        } else if (give(vpn, "a reserve of " + ProductionVpn.SPOOL_RESERVE_PERCENT + " % for small queues")) {
            vpn.change("", Map.of(RESERVE, ProductionVpn.SPOOL_RESERVE_PERCENT));
        }
    }

    private static long roomFor(long neededBytes, long leastMegabytes) {
        return Math.max(leastMegabytes, Math.min(2 * neededBytes / BYTES_PER_MEGABYTE, MAX_QUOTA_MEGABYTES));
    }

    private void createReplayLog(Semp vpn) {
        if (!vpn.list("/replayLogs").isEmpty()) {
            keep(vpn, "its replay log");
        } else if (give(vpn, "a replay log of " + ProductionVpn.REPLAY_LOG_QUOTA_MEGABYTES + " MB")) {
            vpn.create("/replayLogs", ProductionVpn.replayLogAttributes());
        }
    }

    private void setRetryDefaults(Semp vpn) {
        RetryDefaults own = DefaultsCommands.read(vpn.config(""));
        RetryDefaults defaults = own.equals(RetryDefaults.NONE) ? RetryDefaults.PRODUCTION : own;
        if (defaults.equals(own)) {
            keep(vpn, "its retry defaults");
        } else if (give(vpn, "retry defaults of " + defaults.maxRedelivery() + " deliveries, with growing delays")) {
            vpn.change("", defaults.vpnAttributes());
        }
        for (MissingDefaults missing : MissingDefaults.find(vpn, defaults)) {
            if (target.begin("VPN", "change, in '" + vpn.vpn() + "', " + missing.describe())) {
                missing.apply(vpn);
            }
        }
    }

    private void close(List<Semp> open) {
        boolean mayHaveClients = false;
        for (Semp vpn : open) {
            target.begin("VPN", "close '" + vpn.vpn() + "'");
            mayHaveClients |= nameClients(vpn) || state.isSetUp() || state.hasApplications();
        }
        if (target.isDryRun()) {
            return;
        }
        if (mayHaveClients) {
            session.confirm(
                    "Only closing the VPNs remains. It shuts out every user without a client username or a role for the VPN,"
                            + " including those that the broker has not seen since it started.");
        }
        open.forEach(vpn -> vpn.change("", Map.of(CLOSED, true)));
    }

    /** Returns whether closing the VPN shuts out a known client. */
    private boolean nameClients(Semp vpn) {
        Set<String> users = clients.shutOutOf(vpn);
        if (!users.isEmpty()) {
            target.report(
                    "Warning",
                    "closing '" + vpn.vpn() + "' shuts out " + String.join(", ", users)
                            + ". Each needs the role reprise-client@" + vpn.vpn() + ", or 'reprise vpn admit "
                            + vpn.vpn() + " USER'");
        }
        return !users.isEmpty();
    }

    private boolean give(Semp vpn, String setting) {
        return target.begin("VPN", "give '" + vpn.vpn() + "' " + setting);
    }

    private void keep(Semp vpn, String setting) {
        target.report("VPN", "'" + vpn.vpn() + "' keeps " + setting);
    }
}
