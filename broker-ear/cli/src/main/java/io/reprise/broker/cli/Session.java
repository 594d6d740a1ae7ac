package io.reprise.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that all commands share, and the connection and output format that they select. */
final class Session implements AutoCloseable {
    private static final String DEFAULT_URL = "http://localhost:8080/reprise";

    @Option(
            names = "--url",
            scope = ScopeType.INHERIT,
            paramLabel = "URL",
            description = "The broker's address. Default: REPRISE_URL, or " + DEFAULT_URL)
    private @Nullable String url;

    @Option(
            names = "--user",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "Default: REPRISE_USER. The password comes from REPRISE_PASSWORD or a prompt.")
    private @Nullable String user;

    @Option(
            names = "--vpn",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "Default: REPRISE_VPN, or 'default'.")
    private @Nullable String vpn;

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
    private @Nullable BrokerHttp http;

    Session(Map<String, String> environment, Terminal terminal) {
        this.environment = environment;
        this.terminal = terminal;
    }

    Terminal terminal() {
        return terminal;
    }

    String vpn() {
        return namedVpn().orElse("default");
    }

    Optional<String> namedVpn() {
        return setting(vpn, "REPRISE_VPN");
    }

    Semp semp() {
        return new Semp(http(), vpn());
    }

    /** Returns the connection. The first call prompts for missing credentials. */
    BrokerHttp http() {
        if (http == null) {
            String address = setting(url, "REPRISE_URL")
                    .or(() -> terminal.ask("URL [" + DEFAULT_URL + "]:"))
                    .orElse(DEFAULT_URL);
            http = new BrokerHttp(BrokerHttp.baseUrl(address), authorization());
        }
        return http;
    }

    private String authorization() {
        Optional<String> token = setting(null, "REPRISE_TOKEN");
        if (user == null && token.isPresent()) {
            return "Bearer " + token.get().strip();
        }
        String name = namedUser()
                .or(() -> terminal.ask("User:"))
                .orElseThrow(() -> ExitCode.USAGE.failure("No user is given. Set REPRISE_USER and REPRISE_PASSWORD."));
        return basic(name, password("REPRISE_PASSWORD", "Password"));
    }

    static String basic(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(UTF_8));
    }

    Optional<String> namedUser() {
        return setting(user, "REPRISE_USER");
    }

    /** Returns the variable's value, or prompts for it. */
    String password(String variable, String prompt) {
        return setting(null, variable)
                .or(() -> terminal.askPassword(prompt))
                .filter(password -> !password.isEmpty())
                .orElseThrow(() -> ExitCode.USAGE.failure("No password is given. Set " + variable + "."));
    }

    Optional<String> setting(@Nullable String option, String variable) {
        return Optional.ofNullable(option)
                .or(() -> Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty()));
    }

    /** Returns only if {@code --yes} is set or the user agrees to the consequence. */
    void confirm(String consequence) {
        if (!yes
                && terminal.ask(consequence + " Continue? [y/N]")
                        .filter(answer -> answer.matches("(?i)y|yes"))
                        .isEmpty()) {
            throw ExitCode.USAGE.failure(
                    terminal.isInteractive() ? "Cancelled." : consequence + " Add --yes to confirm.");
        }
    }

    /** Shows the warnings in the envelope of a management response, and returns the envelope. */
    JsonObject warn(JsonObject envelope) {
        if (Fields.child(envelope, "meta").get("warnings") instanceof JsonArray warnings) {
            warnings.getValuesAs(JsonString.class).forEach(warning -> terminal.note("Warning: " + warning.getString()));
        }
        return envelope;
    }

    void print(JsonValue result, Runnable asText) {
        if (json) {
            terminal.line(result.toString());
        } else {
            asText.run();
        }
    }

    void print(JsonValue result, String text) {
        print(result, () -> terminal.line(text));
    }

    void print(List<JsonObject> rows, Table table) {
        print(Fields.array(rows), () -> table.print(rows, terminal));
    }

    @Override
    public void close() {
        if (http != null) {
            http.close();
        }
    }
}
