package io.reprise.broker.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The JDBC URL of the broker's database. Errors never quote it, because a mistyped one may hold a password.
 *
 * @param server the URL up to the database's name
 * @param options the driver's options, including the recommended ones that were not given
 */
record DatabaseUrl(String server, String database, String options) {
    private static final Pattern URL = Pattern.compile(
            "(?:jdbc:)?(?:mariadb|mysql):((?:[a-z-]+:)?//[^/?\\s]+)/([\\w$-]{1,64})/?(?:\\?(\\S*))?",
            Pattern.CASE_INSENSITIVE);

    /** As in the shipped {@code reprise.properties}. */
    private static final List<String> RECOMMENDED =
            List.of("useServerPrepStmts=true", "tcpKeepAlive=true", "socketTimeout=30000", "connectTimeout=10000");

    static DatabaseUrl parse(String text) {
        if (text.matches("(?is)[^?]*@.*|.*[?&](user|password)=.*")) {
            throw ExitCode.USAGE.failure("--db-url must not contain credentials. Use --db-user and "
                    + InstallCommand.PASSWORD_VARIABLE + ".");
        }
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            throw ExitCode.USAGE.failure(
                    "--db-url must name a server and a database, like jdbc:mariadb://localhost:3306/reprise.");
        }
        Map<String, String> options = new LinkedHashMap<>();
        RECOMMENDED.forEach(option -> options.put(option.split("=", 2)[0], option));
        for (String option : url.group(3) == null ? new String[0] : url.group(3).split("&", -1)) {
            options.put(option.split("=", 2)[0], option);
        }
        return new DatabaseUrl(
                "jdbc:mariadb:" + url.group(1) + "/",
                url.group(2),
                options.values().stream().filter(option -> !option.isEmpty()).collect(Collectors.joining("&")));
    }

    String withoutOptions() {
        return server + database;
    }

    String withoutDatabase() {
        return server + "?" + options;
    }

    String complete() {
        return withoutOptions() + "?" + options;
    }
}
