package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC URL of the broker's database. Errors never quote it, because a mistyped one may hold a password.
 *
 * @param server the URL up to the database's name
 * @param given the driver's options as they were given, each as {@code name=value}
 */
record DatabaseUrl(String server, String database, List<String> given) {
    private static final Pattern URL = Pattern.compile(
            "(?:jdbc:)?(?:mariadb|mysql):((?:[a-z-]+:)?//[^/?\\s]+)/([\\w$-]{1,64})/?(?:\\?(\\S*))?",
            Pattern.CASE_INSENSITIVE);

    /** As in the shipped {@code reprise.properties}. */
    private static final List<String> RECOMMENDED =
            List.of("useServerPrepStmts=true", "tcpKeepAlive=true", "socketTimeout=30000", "connectTimeout=10000");

    static DatabaseUrl parse(String text) {
        refuseCredentials(text, InstallCommand.PASSWORD_VARIABLE);
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            throw ExitCode.USAGE.failure(
                    "--db-url must name a server and a database, like jdbc:mariadb://localhost:3306/reprise.");
        }
        return new DatabaseUrl("jdbc:mariadb:" + url.group(1) + "/", url.group(2), split(url.group(3)));
    }

    static void refuseCredentials(String text, String passwordVariable) {
        if (text.matches("(?is)[^?]*@.*|.*[?&](user|password)=.*")) {
            throw ExitCode.USAGE.failure(
                    "--db-url must not contain credentials. Use --db-user and " + passwordVariable + ".");
        }
    }

    /** Parses the URL of an existing datasource; empty if it has a form that {@code --db-url} would refuse. */
    static Optional<DatabaseUrl> stored(String text) {
        try {
            return Optional.of(parse(text));
        } catch (CommandFailure otherForm) {
            return Optional.empty();
        }
    }

    private static List<String> split(@Nullable String options) {
        return Stream.of(Objects.toString(options, "").split("&", -1))
                .filter(option -> !option.isEmpty())
                .toList();
    }

    private static String name(String option) {
        return option.split("=", 2)[0];
    }

    /** Adds the recommended options that were not given. */
    private String options() {
        return String.join("&", byName(Stream.concat(RECOMMENDED.stream(), given.stream())));
    }

    /** Keeps the last value of each of a URL's options. */
    static String withoutRepeats(String options) {
        return String.join("&", byName(split(options).stream()));
    }

    /** The last value of an option counts. */
    private static Collection<String> byName(Stream<String> options) {
        Map<String, String> last = new LinkedHashMap<>();
        options.forEach(option -> last.put(name(option), option));
        return last.values();
    }

    /** Returns the name of a given option that the other URL lacks, or has with another value. */
    Optional<String> optionMissingFrom(String other) {
        List<String> present = split(other.replaceFirst("^[^?]*\\??", ""));
        return byName(given.stream()).stream()
                .filter(option -> !present.contains(option))
                .map(DatabaseUrl::name)
                .findFirst();
    }

    String withoutOptions() {
        return server + database;
    }

    String withoutDatabase() {
        return server + "?" + options();
    }

    String complete() {
        return withoutOptions() + "?" + options();
    }
}
