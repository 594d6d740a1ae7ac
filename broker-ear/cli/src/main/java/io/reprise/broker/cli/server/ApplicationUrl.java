package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.ExitCode;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JDBC URL of an application's database. Only {@link #withoutOptions} is printed, because an option may be a secret.
 *
 * @param location the part between the scheme and the options
 * @param options as in the URL, without the question mark
 */
record ApplicationUrl(JdbcDriver driver, String location, String options) {
    private static final Pattern URL = Pattern.compile(
            "(?:jdbc:)?(mariadb|mysql|postgres(?:ql)?):((?:[a-z-]+:)?//[^/?@\\s]+/[^/?@\\s]+)/?(?:\\?(\\S*))?",
            Pattern.CASE_INSENSITIVE);

    static ApplicationUrl parse(String text) {
        DatabaseUrl.refuseCredentials(text, ApplicationOptions.PASSWORD_VARIABLE);
        if (text.contains(";") || text.contains("${")) {
            throw ExitCode.USAGE.failure("--db-url must not contain ; or ${, which WildFly would interpret.");
        }
        return stored(text)
                .orElseThrow(
                        () -> ExitCode.USAGE.failure(
                                "--db-url must start with jdbc:mariadb, jdbc:mysql or jdbc:postgresql, and name a server and a database, like jdbc:mariadb://localhost:3306/shop."));
    }

    /** Returns empty for another driver or another form. */
    static Optional<ApplicationUrl> stored(String text) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            return Optional.empty();
        }
        String scheme = url.group(1).toUpperCase(Locale.ROOT);
        JdbcDriver driver = scheme.equals("POSTGRES") ? JdbcDriver.POSTGRESQL : JdbcDriver.valueOf(scheme);
        return Optional.of(new ApplicationUrl(driver, url.group(2), Objects.toString(url.group(3), "")));
    }

    /** Adds those of the options that this URL lacks. */
    ApplicationUrl withDefaults(String defaults) {
        return new ApplicationUrl(driver, location, DatabaseUrl.withoutRepeats(defaults + "&" + options));
    }

    String withoutOptions() {
        return "jdbc:" + driver.scheme() + ":" + location;
    }

    String complete() {
        return withoutOptions() + (options.isEmpty() ? "" : "?" + options);
    }
}
