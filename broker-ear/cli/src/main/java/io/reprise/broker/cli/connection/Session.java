package io.reprise.broker.cli.connection;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.SuggestedCommand;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that all commands share, and the connection and output format that they select. */
public final class Session implements AutoCloseable {
    @Option(
            names = "--url",
            scope = ScopeType.INHERIT,
            paramLabel = "URL",
            description = "The broker's address. Default: REPRISE_URL, the context's, or " + Connection.DEFAULT_URL)
    private @Nullable String url;

    @Option(
            names = "--user",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description =
                    "Default: REPRISE_USER. The password comes from REPRISE_PASSWORD or a prompt. A bearer token in REPRISE_TOKEN replaces both.")
    private @Nullable String user;

    @Option(
            names = "--vpn",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "Default: REPRISE_VPN, or 'default'.")
    private @Nullable String vpn;

    @Option(
            names = "--context",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "A saved context. Default: REPRISE_CONTEXT, or the one chosen with 'context use'.")
    private @Nullable String context;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON, one document per line.")
    private boolean json;

    @Option(
            names = {"-y", "--yes"},
            scope = ScopeType.INHERIT,
            description = "Confirm a destructive command.")
    private boolean yes;

    @Option(
            names = {"-h", "--help"},
            scope = ScopeType.INHERIT,
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final Map<String, String> environment;
    private final Terminal terminal;
    private @Nullable Connection connection;
    private @Nullable BrokerHttp http;

    public Session(Map<String, String> environment, Terminal terminal) {
        this.environment = environment;
        this.terminal = terminal;
    }

    public Terminal terminal() {
        return terminal;
    }

    public String vpn() {
        return namedVpn().orElse("default");
    }

    /** Returns the VPN that the command line itself names. */
    public Optional<String> vpnOption() {
        return Optional.ofNullable(vpn);
    }

    /** Returns the VPN for a command that works on a local server, to which a saved context does not apply. */
    public String vpnWithoutContext() {
        return setting(vpn, "REPRISE_VPN").orElse("default");
    }

    public Optional<String> namedVpn() {
        return connection().vpn();
    }

    /** Returns the VPN that the user has named, or else all that the user may monitor. Never empty. */
    public List<String> visibleVpns() {
        List<String> visible = namedVpn().isPresent() ? List.of() : listVpns();
        return visible.isEmpty() ? List.of(vpn()) : visible;
    }

    /** Empty if the broker cannot list them. */
    private List<String> listVpns() {
        try {
            return semp().listGlobal("/about/user/msgVpns").stream()
                    .map(vpn -> Fields.text(vpn, "msgVpnName"))
                    .toList();
        } catch (CommandFailure failure) {
            terminal().note("The other VPNs cannot be listed: " + failure.getMessage());
            return List.of();
        }
    }

    public Semp semp() {
        return new Semp(http(), vpn());
    }

    /** Returns the connection. The first call prompts for missing credentials. */
    public BrokerHttp http() {
        if (http == null) {
            http = new BrokerHttp(connection().url(), connection().authorization());
        }
        return http;
    }

    Connection connection() {
        if (connection == null) {
            connection = resolveConnection();
        }
        return connection;
    }

    /** A context applies only together with its own URL, so that its secret is never sent to another server. */
    private Connection resolveConnection() {
        if (url != null && context != null) {
            throw ExitCode.USAGE.failure("Give --url or --context, not both.");
        }
        Optional<String> named = setting(context, "REPRISE_CONTEXT").filter(name -> url == null);
        SavedContext saved = named.map(name -> contextFile().forConnecting(name))
                .or(() -> setting(url, "REPRISE_URL").isPresent() ? Optional.empty() : defaultContext())
                .orElse(SavedContext.NONE);
        Map<String, String> options = new HashMap<>();
        Optional.ofNullable(url).ifPresent(value -> options.put(SavedContext.URL, value));
        Optional.ofNullable(user).ifPresent(value -> options.put(SavedContext.USER, value));
        Optional.ofNullable(vpn).ifPresent(value -> options.put(SavedContext.VPN, value));
        return new Connection(options, environment, saved, named.isPresent(), terminal);
    }

    private Optional<SavedContext> defaultContext() {
        return findContextFile()
                .filter(file -> !file.current().isEmpty())
                .map(file -> file.forConnecting(file.current()));
    }

    ContextFile contextFile() {
        return findContextFile()
                .orElseThrow(() -> ExitCode.USAGE.failure("Contexts need a file. Set HOME or REPRISE_CONTEXTS_FILE."));
    }

    private Optional<ContextFile> findContextFile() {
        return ContextFile.locate(variable -> setting(null, variable)).map(path -> ContextFile.read(path, terminal));
    }

    /** Prepares a program that shares this command's environment, standard input and standard error. */
    public ProcessBuilder process(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        return builder;
    }

    /** Begins a command for the user to run next, against the same broker and VPN as this one. */
    public SuggestedCommand suggest(String command) {
        return new SuggestedCommand("reprise " + command)
                .with("--url", url)
                .with("--context", context)
                .with("--user", user)
                .with("--vpn", vpn);
    }

    /** Returns the {@linkplain #suggest suggestion} in quotes, for use within a sentence. */
    public String mention(String command) {
        return "'" + suggest(command).line() + "'";
    }

    public Optional<String> namedUser() {
        return setting(user, "REPRISE_USER");
    }

    /** Returns the variable's value, or prompts for it. */
    public String password(String variable, String prompt) {
        return setting(null, variable)
                .or(() -> terminal.askPassword(prompt))
                .filter(password -> !password.isEmpty())
                .orElseThrow(() -> ExitCode.USAGE.failure("No password is given. Set " + variable + "."));
    }

    public Optional<String> setting(@Nullable String option, String variable) {
        return Optional.ofNullable(option)
                .or(() -> Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty()));
    }

    /** Shows what {@link #confirm} is about to ask about. With {@code --json} it goes to standard error. */
    public void preview(Consumer<Terminal> details) {
        if (!yes) {
            details.accept(json ? terminal.aside() : terminal);
        }
    }

    public boolean printsJson() {
        return json;
    }

    /** Returns whether {@link #confirm} puts its question to the user. */
    public boolean asks() {
        return !yes && terminal.isInteractive();
    }

    /** Returns only if {@code --yes} is set or the user agrees to the consequence. */
    public void confirm(String consequence) {
        if (!yes
                && terminal.ask(consequence + " Continue? [y/N]")
                        .filter(answer -> answer.matches("(?i)y|yes"))
                        .isEmpty()) {
            throw ExitCode.USAGE.failure(
                    terminal.isInteractive() ? "Cancelled." : consequence + " Add --yes to confirm.");
        }
    }

    /** As {@link #confirm(String)}, for a consequence that takes time to work out. */
    public void confirm(Supplier<String> consequence) {
        if (!yes) {
            confirm(consequence.get());
        }
    }

    /** Shows the warnings in the envelope of a management response, and returns the envelope. */
    public JsonObject warn(JsonObject envelope) {
        if (Fields.child(envelope, "meta").get("warnings") instanceof JsonArray warnings) {
            warnings.getValuesAs(JsonString.class).forEach(warning -> terminal.note("Warning: " + warning.getString()));
        }
        return envelope;
    }

    public void print(JsonValue result, Runnable asText) {
        if (json) {
            terminal.line(result.toString());
        } else {
            asText.run();
        }
    }

    public void print(JsonValue result, String text) {
        print(result, () -> terminal.line(text));
    }

    public void print(List<JsonObject> rows, Table table) {
        print(Fields.array(rows), () -> table.print(rows, terminal));
    }

    @Override
    public void close() {
        if (http != null) {
            http.close();
        }
    }
}
