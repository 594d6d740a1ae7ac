package io.reprise.broker.cli.vpn;

import io.reprise.broker.cli.argument.Megabytes;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.spi.management.ProductionVpn;
import io.reprise.broker.model.spi.management.VpnFactoryNames;
import jakarta.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "vpn", description = "Give a team a VPN of its own, and decide which clients may use it.")
public record VpnCommands(Session session) {
    private static final String USERNAMES = "/clientUsernames";

    @Command(description = "Create a closed VPN with the production defaults, a replay log and a connection factory.")
    void create(
            @Parameters(paramLabel = "VPN") String name,
            @Option(
                            names = "--quota",
                            paramLabel = "SIZE",
                            converter = Megabytes.class,
                            defaultValue = ProductionVpn.SPOOL_QUOTA_MEGABYTES + "MB",
                            description = "The quota of all its endpoints together. Default: ${DEFAULT-VALUE}.")
                    int quotaMegabytes) {
        refuseOtherSpelling(name);
        Map<String, Object> attributes = ProductionVpn.vpnAttributes();
        attributes.putAll(Map.of("msgVpnName", name, "enabled", true, "maxMsgSpoolUsage", quotaMegabytes));
        attributes.put(VpnAttributes.SPOOL_RESERVE_PERCENT.name(), ProductionVpn.SPOOL_RESERVE_PERCENT);
        JsonObject created = session.warn(session.http().send("POST", "/SEMP/v2/config/msgVpns", attributes));
        try {
            semp(name).create("/replayLogs", ProductionVpn.replayLogAttributes());
        } catch (CommandFailure failure) {
            throw failure.followedBy(
                    "The VPN was created, but may lack its replay log. Add it with 'reprise log create'.");
        }
        session.print(
                withFactory(Fields.child(created, "data")),
                () -> List.of(
                                "Created the closed VPN '" + name + "', with retry defaults and a replay log.",
                                "Beans receive from it with the activation property vpn=" + name + ".",
                                "Applications send to it through " + VpnFactoryNames.of(name) + ".",
                                "Give its users roles such as reprise-admin@" + name + ", or use 'reprise vpn admit'.")
                        .forEach(session.terminal()::line));
    }

    /** The broker tells HR from hr, but the second is most likely a mistake. */
    private void refuseOtherSpelling(String name) {
        for (JsonObject vpn : session.semp().listGlobal("/msgVpns")) {
            String existing = Fields.text(vpn, "msgVpnName");
            if (existing.equalsIgnoreCase(name) && !existing.equals(name)) {
                throw ExitCode.FAILED.failure(
                        "VPN '" + existing + "' already exists, and differs only in letter case.");
            }
        }
    }

    @Command(description = "List the VPNs that you may monitor.")
    void list() {
        session.print(
                session.semp().listGlobal("/msgVpns").stream()
                        .map(VpnCommands::withFactory)
                        .toList(),
                new Table()
                        .column("VPN", "msgVpnName")
                        .column("STATE", "state")
                        .column("ENABLED", "enabled")
                        .column("CLOSED", "closed")
                        .column("MESSAGES", "spooledMsgCount")
                        .column("BYTES", "spooledBytes")
                        .column("CONNECTION FACTORY", "connectionFactory"));
    }

    @Command(
            description =
                    "Let users with the role reprise-client into a VPN, by creating or enabling their client usernames.")
    void admit(
            @Parameters(index = "0", paramLabel = "VPN") String name,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "USER",
                            description = "The exact name, including its case.")
                    List<String> users) {
        users.forEach(VpnCommands::requireRemoteUser);
        Semp vpn = semp(name);
        if (!vpn.config("").getBoolean("closed", false)) {
            session.terminal().note("VPN '" + name + "' is open, so it also admits users without a client username.");
        }
        for (String user : users) {
            session.print(setEnabled(vpn, user, true), "VPN '" + name + "' admits '" + user + "'.");
        }
        session.terminal().note("To consume, a user must own the queue, or the queue must have permission=consume.");
    }

    /** Deleting the client username would not stop a user with a role for the VPN, or in an open VPN, and would lift its ACL profile. */
    @Command(
            description =
                    "Remove a client from a VPN, by disabling its client username. Administrators keep their access.")
    void revoke(
            @Parameters(index = "0", paramLabel = "VPN") String name,
            @Parameters(index = "1", paramLabel = "USER") String user) {
        requireRemoteUser(user);
        Semp vpn = semp(name);
        boolean known = exists(vpn, user);
        session.confirm("This stops '" + user + "' from sending and receiving in VPN '" + name + "'.");
        session.print(
                setEnabled(vpn, user, false), "Disabled the client username '" + user + "' in VPN '" + name + "'.");
        if (!known) {
            session.terminal().note("Warning: That client username did not exist before. Check its spelling.");
        }
    }

    private static void requireRemoteUser(String user) {
        if (user.equals("default")) {
            throw ExitCode.USAGE.failure(
                    "'default' stands for the server's own applications. A remote user of that name is 'user:default'.");
        }
    }

    private static JsonObject setEnabled(Semp vpn, String user, boolean enabled) {
        return exists(vpn, user)
                ? vpn.change(USERNAMES + "/" + BrokerHttp.encode(user), Map.of("enabled", enabled))
                : vpn.create(USERNAMES, Map.of("clientUsername", user, "enabled", enabled));
    }

    private static boolean exists(Semp vpn, String user) {
        return !vpn.list(USERNAMES, Semp.equalTo("clientUsername", user), 1).isEmpty();
    }

    private Semp semp(String name) {
        return new Semp(session.http(), name);
    }

    private static JsonObject withFactory(JsonObject vpn) {
        Map<String, Object> fields = new LinkedHashMap<>(vpn);
        fields.put("connectionFactory", VpnFactoryNames.of(Fields.text(vpn, "msgVpnName")));
        return Fields.object(fields);
    }
}
