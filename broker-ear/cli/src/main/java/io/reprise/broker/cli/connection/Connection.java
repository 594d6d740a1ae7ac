package io.reprise.broker.cli.connection;

import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings with which a command connects. Options come first, then the variables and the saved context, then prompts.
 *
 * @param options the values of {@code --url}, {@code --user} and {@code --vpn}
 * @param named whether the user named the context. It then takes precedence over the variables; the default context yields to them
 */
public record Connection(
        Map<String, String> options,
        Map<String, String> environment,
        SavedContext context,
        boolean named,
        Terminal terminal) {
    static final String DEFAULT_URL = "http://localhost:8080/reprise";

    String url() {
        return BrokerHttp.baseUrl(value(SavedContext.URL)
                .or(() -> terminal.ask("URL [" + DEFAULT_URL + "]:"))
                .orElse(DEFAULT_URL));
    }

    Optional<String> vpn() {
        return value(SavedContext.VPN);
    }

    String authorization() {
        return token().map(token -> "Bearer " + token).orElseGet(() -> {
            String user = user();
            return basic(user, password(user));
        });
    }

    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    SavedContext toSave(boolean withSecret) {
        Map<String, String> values = new LinkedHashMap<>(Map.of(SavedContext.URL, url()));
        vpn().ifPresent(vpn -> values.put(SavedContext.VPN, vpn));
        Optional<String> token = token();
        if (token.isEmpty()) {
            (withSecret ? Optional.of(user()) : value(SavedContext.USER))
                    .ifPresent(user -> values.put(SavedContext.USER, user));
        }
        if (withSecret) {
            values.put(
                    token.isPresent() ? SavedContext.TOKEN : SavedContext.PASSWORD,
                    token.orElseGet(() -> password(values.getOrDefault(SavedContext.USER, ""))));
        }
        return new SavedContext(values);
    }

    /** A user that is given with higher precedence than the token selects password authentication. */
    private Optional<String> token() {
        if (options.containsKey(SavedContext.USER)) {
            return Optional.empty();
        }
        Optional<String> saved = context.get(SavedContext.TOKEN);
        Optional<String> variable = variable(SavedContext.TOKEN);
        return (named
                        ? saved.or(() -> variable.filter(
                                any -> context.get(SavedContext.USER).isEmpty()))
                        : variable.or(() ->
                                saved.filter(any -> variable(SavedContext.USER).isEmpty())))
                .map(String::strip);
    }

    private String user() {
        return value(SavedContext.USER)
                .or(() -> terminal.ask("User:"))
                .orElseThrow(() -> ExitCode.USAGE.failure("No user is given. Set REPRISE_USER and REPRISE_PASSWORD."));
    }

    /** A saved password is used only for the user that it was saved with. */
    private String password(String user) {
        return (context.get(SavedContext.USER).orElse(user).equals(user)
                        ? value(SavedContext.PASSWORD)
                        : variable(SavedContext.PASSWORD))
                .or(() -> terminal.askPassword("Password"))
                .filter(password -> !password.isEmpty())
                .orElseThrow(() -> ExitCode.USAGE.failure("No password is given. Set REPRISE_PASSWORD."));
    }

    private Optional<String> value(String key) {
        return Optional.ofNullable(options.get(key))
                .or(() -> named
                        ? context.get(key).or(() -> variable(key))
                        : variable(key).or(() -> context.get(key)));
    }

    private Optional<String> variable(String key) {
        return Optional.ofNullable(environment.get("REPRISE_" + key.toUpperCase(Locale.ROOT)))
                .filter(value -> !value.isEmpty());
    }

    @Override
    public String toString() {
        return "Connection" + options;
    }
}
