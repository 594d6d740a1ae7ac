package io.reprise.broker.cli.server;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Works out from its configuration where a server will serve HTTP. Each property that decides this becomes an argument of the server, because
 * {@code standalone.conf} might set it otherwise.
 */
final class TrialAddress {
    private static final Pattern INNERMOST_EXPRESSION = Pattern.compile("\\$\\{([^{}:]+)(?::([^{}]*))?}");
    private static final int MAX_EXPRESSIONS = 20;
    private static final String LOOPBACK = "127.0.0.1";
    private static final String GROUP = "/server/socket-binding-group";
    private static final String BINDING = GROUP + "/socket-binding[@name=(//http-listener)[1]/@socket-binding]";

    private final ServerState state;
    private final Map<String, String> environment;
    private final Map<String, String> properties = new TreeMap<>();
    private final String address;

    TrialAddress(ServerState state, Map<String, String> environment, int portOffset) {
        this.state = state;
        this.environment = environment;
        properties.put("jboss.bind.address", LOOPBACK);
        properties.put("jboss.socket.binding.port-offset", Integer.toString(portOffset));
        address = host() + ":" + port();
    }

    /** Returns the host and port; empty if only the server can resolve them. */
    Optional<String> address() {
        return Optional.of(address).filter(text -> !text.contains("${") && !text.endsWith(":0"));
    }

    List<String> arguments() {
        return properties.entrySet().stream()
                .map(property -> "-D" + property.getKey() + "=" + property.getValue())
                .toList();
    }

    private String host() {
        String name =
                state.text(BINDING + "/@interface").isEmpty() ? GROUP + "/@default-interface" : BINDING + "/@interface";
        String host = resolve("/server/interfaces/interface[@name=" + name
                + "]/*[self::inet-address or self::loopback-address]/@value");
        if (host.matches("[0.:]*")) {
            return LOOPBACK;
        }
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    private int port() {
        String offset = Boolean.parseBoolean(resolve(BINDING + "/@fixed-port")) ? "" : resolve(GROUP + "/@port-offset");
        try {
            int port = Integer.parseInt(resolve(BINDING + "/@port"));
            return port == 0 || offset.isEmpty() ? port : port + Integer.parseInt(offset);
        } catch (NumberFormatException unresolved) {
            return 0;
        }
    }

    private String resolve(String path) {
        String text = state.text(path);
        for (int i = 0; i < MAX_EXPRESSIONS; i++) {
            text = INNERMOST_EXPRESSION
                    .matcher(text)
                    .replaceFirst(expression -> Matcher.quoteReplacement(valueOf(expression)));
        }
        return text.strip();
    }

    private String valueOf(MatchResult expression) {
        List<String> names = List.of(expression.group(1).split(",", -1));
        Optional<String> value =
                names.stream().flatMap(this::valuesOf).findFirst().or(() -> Optional.ofNullable(expression.group(2)));
        value.filter(text -> !text.contains("${")).ifPresent(text -> properties.putIfAbsent(names.get(0), text));
        return value.orElse(expression.group());
    }

    /** In WildFly's order of precedence. */
    private Stream<String> valuesOf(String name) {
        String variable = name.startsWith("env.")
                ? name.substring("env.".length())
                : name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
        return Stream.of(
                        state.text("/server/system-properties/property[@name='" + name + "']/@value"),
                        properties.getOrDefault(name, ""),
                        environment.getOrDefault(variable, ""))
                .filter(value -> !value.isEmpty());
    }
}
