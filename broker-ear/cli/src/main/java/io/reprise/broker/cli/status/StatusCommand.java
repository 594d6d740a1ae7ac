package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Response;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import io.reprise.broker.model.build.BuildInfo;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description =
                "Show health, versions, the format level, alarms, and the totals, endpoints in trouble and advice of each VPN, or of the one that --vpn names. Exits with 4 if the broker or the VPN is not ready, or if a bean cannot consume.")
public record StatusCommand(Session session) implements Callable<Integer> {

    private static final String COMMITTER = "committer.";
    private static final List<String> SEVERITIES = List.of("critical", "warning", "info");

    @Override
    public Integer call() {
        Response response = session.http().send("GET", "/health", Map.of(), null);
        JsonObject health = Fields.parse(response.body())
                .filter(body -> body.containsKey("checks"))
                .orElseThrow(response::failure);
        boolean ready = response.status() == 200
                && !isDown(health, COMMITTER + session.semp().vpn());
        Map<String, Object> fields = new LinkedHashMap<>(health);
        try {
            fields.putAll(Fields.child(session.http().get("/SEMP/v2/monitor/about"), "data"));
            fields.put("nodes", NodeVersions.read(session).nodes());
            fields.put("alarms", alarms());
            List<String> names = session.visibleVpns();
            String selected = names.contains(session.vpn()) ? session.vpn() : names.get(0);
            ready &= !isDown(health, COMMITTER + selected);
            List<JsonObject> vpns = new ArrayList<>();
            for (String name : names) {
                vpns.add(readVpn(name, health, ready && name.equals(selected)));
            }
            // Scripts find the selected VPN at the top level.
            fields.putAll(vpns.get(names.indexOf(selected)));
            fields.put("vpns", vpns);
            if (ready) {
                DatabaseTimes.measure(session.http()).ifPresent(times -> fields.put("databaseLatency", times.fields()));
            }
        } catch (CommandFailure failure) {
            if (ready) {
                throw failure;
            }
            session.terminal().note("Statistics are unavailable: " + failure.getMessage());
        }
        JsonObject status = Fields.object(fields);
        session.print(status, () -> describe(status));
        return ready && !hasStoppedApplication(status) ? 0 : ExitCode.UNAVAILABLE.value();
    }

    /** Its beans are gone, so no health check fails for them. */
    private static boolean hasStoppedApplication(JsonObject status) {
        return Fields.rows(status, "alarms").stream()
                .anyMatch(alarm -> Fields.text(alarm, "alarmName").equals("application-stopped"));
    }

    /** A VPN that does not answer fails the command only if it is {@code required}. */
    private JsonObject readVpn(String name, JsonObject health, boolean required) {
        Semp vpn = new Semp(session.http(), name);
        Map<String, Object> entry = new LinkedHashMap<>(Map.of("msgVpnName", name));
        try {
            VpnStatuses.read(vpn, entry);
            if (!isDown(health, "database") && !isDown(health, COMMITTER + name)) {
                ProductionAdvice.read(vpn, session.terminal()).ifPresent(advice -> entry.put("advice", advice));
            }
        } catch (CommandFailure failure) {
            if (required) {
                throw failure;
            }
            session.terminal().note("Statistics are unavailable for VPN '" + name + "': " + failure.getMessage());
        }
        return Fields.object(entry);
    }

    /** Returns the active alarms, most severe first. */
    private List<JsonObject> alarms() {
        return session.semp().listGlobal("/alarms", "active==true").stream()
                .sorted(Comparator.comparingInt(alarm -> SEVERITIES.indexOf(Fields.text(alarm, "severity"))))
                .toList();
    }

    private static boolean isDown(JsonObject health, String name) {
        return Fields.rows(health, "checks").stream()
                .anyMatch(check -> Fields.text(check, "name").equals(name)
                        && !Fields.text(check, "status").equals("UP"));
    }

    /** A paused or unbound bean fails the health check, although the server takes traffic. */
    private String headline(JsonObject status) {
        if (Fields.text(status, "status").equals("UP")) {
            return hasStoppedApplication(status) ? "Reprise is UP, but an application is stopped." : "Reprise is UP.";
        }
        return isReady("") || areVisibleVpnsReady(status)
                ? "Reprise is UP, but a check below needs attention."
                : "Reprise is DOWN.";
    }

    /** The server's own readiness can fail for a VPN that the user may not see. */
    private boolean areVisibleVpnsReady(JsonObject health) {
        List<String> vpns = Fields.rows(health, "checks").stream()
                .map(check -> Fields.text(check, "name"))
                .filter(name -> name.startsWith(COMMITTER))
                .map(name -> name.substring(COMMITTER.length()))
                .toList();
        return !vpns.isEmpty() && vpns.stream().allMatch(vpn -> isReady("/" + BrokerHttp.encode(vpn)));
    }

    private boolean isReady(String path) {
        return session.http()
                        .send("GET", "/health/ready" + path, Map.of(), null)
                        .status()
                == 200;
    }

    private void describe(JsonObject status) {
        Terminal terminal = session.terminal();
        terminal.line(headline(status));
        if (status.containsKey("version")) {
            terminal.line("Version "
                    + new BuildInfo(Fields.text(status, "version"), Fields.text(status, "commit")).describe());
        }
        if (status.containsKey("databaseLatency")) {
            terminal.line("Database: " + new DatabaseTimes(Fields.child(status, "databaseLatency")).describe());
        }
        new NodeVersions(Fields.rows(status, "nodes")).describe(terminal);
        new Table()
                .column("CHECK", "name")
                .column("STATUS", "status")
                .column(
                        "DETAIL",
                        check -> Fields.text(check, "status").equals("UP")
                                ? ""
                                : Fields.text(Fields.child(check, "data"), "detail"))
                .append(Fields.rows(status, "checks"), terminal);
        VpnStatuses vpns = new VpnStatuses(Fields.rows(status, "vpns"));
        vpns.describe(terminal);
        for (JsonObject alarm : Fields.rows(status, "alarms")) {
            if (Fields.text(alarm, "alarmName").equals("replay-log-filling")) {
                continue; // A full log is normal, and 'log show' reports it.
            }
            terminal.line("");
            new Table()
                    .column("Alarm", "alarmName")
                    .column("Severity", "severity")
                    .column("VPN", "msgVpnName")
                    .column("Subject", "subject")
                    .column("Node", "nodeName")
                    .time("Since", "since")
                    .column("Detail", "detail")
                    .column("Remedy", "whatToDo")
                    .column("Link", "subjectUri")
                    .describe(alarm, terminal);
        }
        new ProductionAdvice(vpns.rows("advice")).describe(terminal);
        describeAcceptors(Fields.text(status, "artemisAcceptors"), terminal);
    }

    private static void describeAcceptors(String addresses, Terminal terminal) {
        if (addresses.isEmpty()) {
            return;
        }
        terminal.line("");
        if (addresses.equals("unknown")) {
            terminal.line("Artemis's acceptors cannot be read. See docs/hardening.md.");
            return;
        }
        terminal.line("Artemis still accepts network connections on this server. Its version 2.44, in WildFly 39, has");
        terminal.line("vulnerabilities that need no login (CVE-2026-57967, CVE-2026-27446). If no client or cluster");
        terminal.line("needs these acceptors, close them in jboss-cli.sh:");
        for (String address : addresses.split(",", -1)) {
            terminal.line("  " + address + ":remove");
        }
        terminal.line("  reload");
    }
}
