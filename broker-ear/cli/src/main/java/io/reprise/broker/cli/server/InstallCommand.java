package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.status.DatabaseTimes;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Does the steps of docs/installation.md that are not done yet. Every check that can precede the first change does. */
@Command(
        name = "install",
        description = {
            "Set up a WildFly server, deploy the broker and send a message through it.",
            "The administrator is --user (default: admin), with REPRISE_PASSWORD or a prompt."
        })
public final class InstallCommand implements Runnable {
    static final String PASSWORD_VARIABLE = "REPRISE_DB_PASSWORD";
    private static final String END_OF_CHECKS = "# A dry run ends here.";

    @Mixin
    private final ServerTarget target;

    @Mixin
    private final DatasourceOptions datasource;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "replace (the default) takes Artemis's place; coexist leaves it its connection factories.")
    private @Nullable String mode;

    @Option(names = "--keep-on-failure", description = "Do not remove a first installation that fails its check.")
    private boolean keepOnFailure;

    @Option(
            names = "--production",
            description =
                    "Also add the missing production settings to WildFly and the VPNs (all, or --vpn), and close these.")
    private boolean production;

    @Option(
            names = "--hold-format-level",
            description =
                    "Keep the database usable by the previous release until 'reprise upgrade finalize'. Not in an upgrade from 1.x.")
    private boolean holdFormatLevel;

    @Spec
    private @Nullable CommandSpec options;

    private final Session session;
    private final ProductionServer productionServer;
    private Optional<ProductionVpns> productionVpns = Optional.empty();
    private String identifierCommand = "";
    private boolean brokerWorks;

    public InstallCommand(Session session) {
        this.session = session;
        this.target = new ServerTarget(session);
        this.datasource = new DatasourceOptions(session, target);
        this.productionServer = new ProductionServer(target);
    }

    @Override
    public void run() {
        if (mode != null && !mode.matches("replace|coexist")) {
            throw ExitCode.USAGE.failure("--mode must be replace or coexist.");
        }
        target.inspectAnd(production, state -> {
            if (state.isProvisioned()) {
                completeProvisioned(state);
            } else {
                install(state);
            }
        });
    }

    /** The build configures WildFly, but cannot reach the VPNs' settings, which are in the database. */
    private void completeProvisioned(ServerState state) throws IOException, InterruptedException {
        for (var option :
                Objects.requireNonNull(options).commandLine().getParseResult().matchedOptions()) {
            if (option.longestName().matches("--(db-.*|driver|mode|hold-format-level|keep-on-failure)")) {
                throw ExitCode.USAGE.failure(option.longestName() + " does not apply to a provisioned server.");
            }
        }
        String address = target.runningAt()
                .orElseThrow(() -> ExitCode.UNAVAILABLE.failure("Start this provisioned server first."));
        if (state.property(ProductionProperty.OUTAGE_EXCEPTIONS.name()).isEmpty()) {
            target.leave("add the layer reprise-production to the server's build");
        }
        Administrator administrator = administrator(state);
        try (var http = administrator.connectTo(address)) {
            vpns(state, administrator).apply(http);
        }
    }

    private void install(ServerState state) throws IOException, InterruptedException {
        requireCompatible(state);
        Optional<DatabaseSetup> database = datasource.resolve(state);
        Administrator administrator = administrator(state);
        Path ear = Distribution.file(ServerState.EAR);
        boolean deployed = state.brokerDigest().equals(Distribution.digest(ear));
        String change = deployed ? "" : describeDeployment(state, ear);
        boolean hasUser = !state.hasExternalUsers() && administrator.isComplete();
        if (database.isEmpty()) {
            target.report("Database", "is not checked, because only the server can resolve the datasource's values");
        }
        boolean lacksDatabase = database.isPresent() && !database.get().check();
        identifierCommand =
                new NodeIdentifier(state, target.runningAt().isPresent()).plan(target, state.hasBroker() && !deployed);
        if (production) {
            planProduction(state, administrator, deployed);
        }
        if (state.hasRelease1()) {
            target.report(
                    "Upgrade",
                    "needs every other 1.x server of this database stopped. The first start migrates it, and only a backup leads back");
        }
        confirm(state, change);

        if (lacksDatabase
                && target.begin("Database", "create " + database.get().url().database())) {
            database.get().create();
        }
        target.begin(
                "Passwords", "keep other users from reading " + target.wildFly().configuration(""));
        try {
            new ArrivalFile(target).announce(state, () -> {
                configure(state, database, change, ear);
                if (productionServer.finish() || !state.isSetUp() || !identifierCommand.isEmpty()) {
                    leaveRestart();
                }
                addUser(state, administrator, hasUser);
                check(state, database, administrator);
            });
        } catch (CommandFailure failure) {
            throw state.isSetUp() || state.hasBroker() ? failure : undoFirstInstallation(failure);
        } finally {
            target.restrictPasswordFiles();
        }
    }

    /** The transaction manager reads its identifier and its recovery period only when the process starts. */
    private void leaveRestart() {
        if (target.runningAt().isPresent() && !target.isDryRun()) {
            target.leave("stop and start the server"
                    + (identifierCommand.isEmpty() ? "" : " before you deploy an application")
                    + ". A reload does not apply all of its new settings");
        }
    }

    private void planProduction(ServerState state, Administrator administrator, boolean deployed)
            throws IOException, InterruptedException {
        productionServer.plan(state);
        ProductionVpns vpns = vpns(state, administrator);
        vpns.plan(administrator, deployed);
        productionVpns = Optional.of(vpns);
    }

    private ProductionVpns vpns(ServerState state, Administrator administrator) throws IOException {
        return new ProductionVpns(session, target, state, new KnownClients(state, administrator.name()));
    }

    private void requireCompatible(ServerState state) {
        if (!state.hasMessaging()) {
            throw ExitCode.USAGE.failure(
                    target.configurationFile()
                            + " has no messaging subsystem. Use standalone-full.xml, or provision the Galleon layer embedded-activemq.");
        }
        if (state.hasEarlyTokenRealm()) {
            throw ExitCode.FAILED.failure(
                    "This server's tokens were set up by release 1.0.0, which replaces the login of other applications."
                            + " Run reprise-bearer-undo.cli of a release 1.x first, and this release's reprise-bearer.cli after the upgrade.");
        }
        if (state.isSetUp()) {
            DatasourceOptions.requireSame("mode", state.mode(), mode);
        }
        if (holdFormatLevel && state.hasRelease1()) {
            throw ExitCode.USAGE.failure(
                    "--hold-format-level cannot keep a way back to 1.x. Take a backup, and omit the option.");
        }
    }

    private Administrator administrator(ServerState state) throws IOException {
        String name = session.namedUser()
                .orElse(state.isSetUp() ? Administrator.existingName(target.wildFly()) : Administrator.DEFAULT_NAME);
        return new Administrator(
                target.wildFly(), name, session.password("REPRISE_PASSWORD", "Password of the user " + name));
    }

    private static String describeDeployment(ServerState state, Path ear) {
        String version = new DeployedContent(ServerState.EAR, ear, true).brokerVersion();
        return state.hasBroker()
                ? "upgrade from " + state.broker().brokerVersion() + " to " + version
                : "deploy " + version;
    }

    private void addUser(ServerState state, Administrator administrator, boolean hasUser) throws IOException {
        String roles = " with the roles " + String.join(" and ", Administrator.ROLES);
        if (state.hasExternalUsers()) {
            target.report(
                    "User",
                    administrator.name() + " must exist in the server's own realm, with the role "
                            + Administrator.ROLES.get(0));
            if (administrator.hasLocalPassword()) {
                target.report(
                        "Warning",
                        Administrator.USERS_FILE + " has a password hash for " + administrator.name()
                                + ". Remove it unless that is a local user");
            }
        } else if (hasUser) {
            target.report("User", administrator.name() + " exists" + roles);
        } else if (target.begin("User", "add " + administrator.name() + roles)) {
            administrator.add();
        }
    }

    /** In replace mode no application starts without the broker, so one that does not work must not stay. One that stands by or rejects the login works. */
    private CommandFailure undoFirstInstallation(CommandFailure failure) throws IOException, InterruptedException {
        ServerState state = target.readState();
        if (keepOnFailure || !state.isSetUp() || brokerWorks || failure.exitCode() == ExitCode.DENIED) {
            return failure;
        }
        try {
            new Removal(target, state).run(Dependents.find(state));
        } catch (CommandFailure second) {
            return failure.followedBy("Run 'reprise server uninstall', because the installation could not be undone: "
                    + second.getMessage());
        }
        return failure.followedBy("The installation was undone; --keep-on-failure leaves it in place.");
    }

    /** @param change the deployment or upgrade of the broker; empty if this build is deployed */
    private void confirm(ServerState state, String change) {
        boolean deployed = change.isEmpty();
        if (target.isDryRun()) {
            return;
        }
        if (state.hasBroker() && !deployed) {
            session.confirm("The deployed broker will be replaced. The " + change
                    + " may migrate its database. Take a backup first.");
        } else if (state.hasApplications() && target.runningAt().isEmpty()) {
            if (!state.isClusterNode()) {
                session.confirm("The check starts the server for a moment, with its applications.");
            }
        } else if (state.hasApplications() && !deployed) {
            session.confirm("The server will be reloaded, and its applications will use Reprise.");
        }
    }

    /** WildFly's CLI stops at the first command that fails. A dry run has only the script's checks. */
    private void configure(ServerState state, Optional<DatabaseSetup> database, String change, Path ear)
            throws IOException, InterruptedException {
        StringBuilder commands = new StringBuilder();
        String chosenMode = mode == null ? "replace" : mode;
        if (state.isSetUp()) {
            target.report("Server", "is set up in " + state.mode() + " mode");
        } else if (target.begin("Server", "run reprise-setup.cli in " + chosenMode + " mode")) {
            commands.append(Distribution.script("reprise-setup.cli"));
        } else {
            String script = Distribution.script("reprise-setup.cli");
            commands.append(script, 0, script.indexOf(END_OF_CHECKS));
        }
        commands.append(holdCommand(state)).append(productionServer.propertyCommands());
        boolean needsReload = target.runningAt().isPresent() && !(state.isSetUp() && state.hasBroker());
        boolean besideApplications = needsReload && !change.isEmpty() && state.hasApplications();
        String deploy = "deploy " + ServerState.EAR + (state.hasBroker() ? " --force --enabled\n" : "\n");
        if (needsReload && target.begin("Server", "reload") && !besideApplications) {
            commands.append("reload\n");
        }
        if (change.isEmpty()) {
            target.report("Broker", "is deployed");
        } else if (target.begin("Broker", change) && !besideApplications) {
            commands.append(deploy);
        }
        commands.append(identifierCommand);
        if (!commands.isEmpty()) {
            Map<String, String> values = new HashMap<>(Map.of("reprise.mode", chosenMode));
            database.map(datasource::scriptValues).ifPresent(values::putAll);
            target.execute(
                    commands.toString(),
                    values,
                    Map.of(DatasourceOptions.DRIVER, datasource.driverJar(), ServerState.EAR, ear));
        }
        if (besideApplications && !target.isDryRun()) {
            reloadWithBroker(deploy, ear);
        }
    }

    /**
     * An application that boots without the broker leaves a boot error, which keeps WildFly unready until its next reload. So the broker is added
     * first. A reload succeeds even if the broker fails, and only deploying it again returns the cause.
     */
    private void reloadWithBroker(String deploy, Path ear) throws IOException, InterruptedException {
        target.executeWithoutApplications(deploy, Map.of(), Map.of(ServerState.EAR, ear));
        target.execute("""
                if (result != OK) of /deployment=%1$s:read-attribute(name=status)
                    /deployment=%1$s:redeploy
                end-if
                """.formatted(ServerState.EAR), Map.of(), Map.of());
    }

    private String holdCommand(ServerState state) {
        if (Boolean.parseBoolean(state.hold())) {
            target.report("Server", "raises the format level only at 'reprise upgrade finalize', except from 1.x");
        } else if (holdFormatLevel
                && target.begin("Server", "hold the format level until 'reprise upgrade finalize'")) {
            return "/system-property=" + ServerState.HOLD
                    + (state.hold().isEmpty() ? ":add(value=true)\n" : ":write-attribute(name=value, value=true)\n");
        }
        return "";
    }

    private void check(ServerState state, Optional<DatabaseSetup> database, Administrator administrator)
            throws IOException, InterruptedException {
        String address = target.runningAt().orElse(null);
        if (state.isClusterNode() && address == null) {
            // A node starts only with its own transaction node identifier, which is on its usual command line.
            target.report("Check", "skipped on a stopped cluster node. Start it as usual, and run this command again");
            productionVpns.ifPresent(
                    vpns -> target.leave("set up the VPNs, by running this command on one running node"));
            return;
        }
        if (!state.hasHttpListener()) {
            target.report("Check", "skipped on a server without an HTTP listener. Run 'reprise status' over HTTPS");
            productionVpns.ifPresent(vpns ->
                    target.leave("give the VPNs their production settings over HTTPS; see docs/installation.md"));
            return;
        }
        if (!target.begin(
                "Check", address == null ? "start the server, send a message, and stop it" : "send a message")) {
            return;
        }
        if (address != null) {
            roundTrip(address, administrator);
            target.report("Installed", "the console is at http://" + address + "/reprise/console/");
            return;
        }
        try (var server =
                new TrialStart(target.readState(), target.configurationFile(), database.map(DatabaseSetup::password))) {
            roundTrip(server.awaitAddress(), administrator);
        }
        target.report(
                "Installed",
                "start the server with " + target.wildFly().script("standalone") + " -c " + target.configurationFile());
    }

    private void roundTrip(String address, Administrator administrator) throws InterruptedException {
        try (var http = administrator.connectTo(address)) {
            RoundTrip trip = new RoundTrip(http, session.vpnWithoutContext());
            try {
                trip.awaitReady();
                new ArrivalFile(target).awaitTaken();
                trip.run();
            } catch (CommandFailure failure) {
                brokerWorks = trip.standsBy();
                throw failure;
            }
            target.report("Check", "a message was stored, received and acknowledged");
            DatabaseTimes.measure(http).ifPresent(times -> target.report("Database", times.describe()));
            brokerWorks = true;
            new ArrivalFile(target).reportHolds(http);
            if (productionVpns.isPresent()) {
                productionVpns.get().apply(http);
            }
        }
    }
}
