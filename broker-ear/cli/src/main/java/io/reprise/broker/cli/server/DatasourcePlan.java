package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares a datasource with docs/reference/datasources.md, reports each difference, and collects the changes as one batch for WildFly's CLI. */
final class DatasourcePlan {
    /** The SQL state makes WildFly drop the connection, and a bean treat the failure as an outage. */
    private static final String REQUIRE_WRITABLE =
            "IF CONCAT(@@read_only) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE '08000' SET MESSAGE_TEXT = 'Not the primary'; END IF";

    private static final String CHECKER = "valid-connection-checker-class-name";
    private static final String CHECK_SQL = "check-valid-connection-sql";
    private static final String NO_EFFECT = "(?i)((/\\* ping \\*/\\s*)?(SELECT|DO)\\s+1(\\s+FROM\\s+DUAL)?\\s*;?)?";

    private final ServerTarget target;
    private final ConfiguredDatasource datasource;
    private final boolean xa;
    private final Map<String, String> attributes = new LinkedHashMap<>();
    private final List<String> operations = new ArrayList<>();
    private final Map<String, String> values = new HashMap<>();
    private boolean changesProperty;

    DatasourcePlan(ServerTarget target, ConfiguredDatasource datasource, boolean xa) {
        this.target = target;
        this.datasource = datasource;
        this.xa = xa;
    }

    void add(String jndiName, ApplicationDatabase database) {
        JdbcDriver driver = database.url().driver();
        target.begin("Datasource", "add " + jndiName + (xa ? " for XA transactions" : " for shared transactions"));
        target.begin("URL", "use " + driver.recommendedOptions() + ", unless --db-url has other values");
        set("jndi-name", jndiName);
        set("driver-name", driver.deploymentName());
        set("user-name", database.user());
        set("password", database.password());
        if (xa) {
            set("xa-datasource-class", driver.xaClass());
        }
        setUrl(database.url());
    }

    /** A value that only the server can resolve stays, and the one that was given serves only the check. */
    void updateConnection(ApplicationDatabase database) {
        Optional<String> url = datasource.url().flatMap(ApplicationUrl::stored).map(ApplicationUrl::complete);
        if (changes("URL", url, database.url().complete())) {
            setUrl(database.url());
        }
        if (changes("user", datasource.credential("user-name"), database.user())) {
            set("user-name", database.user());
        }
        if (changes("password", datasource.credential("password"), database.password())) {
            set("password", database.password());
            if (datasource.hasRecoveryLogin()) {
                target.report("Warning", "XA recovery has its own login, which stays. Check recovery-password");
            }
        }
    }

    private boolean changes(String setting, Optional<String> stored, String wanted) {
        if (stored.isEmpty()) {
            target.report(
                    "Datasource",
                    "keeps its " + setting + ", which only the server can resolve. The given one served the check");
        } else if (!stored.get().equals(wanted)) {
            requireKnownConnection(setting);
            target.begin("Datasource", "change the " + setting);
            return true;
        }
        return false;
    }

    /** The check has proved the URL, user and password only together. One of them may not fit the server's value of another. */
    private void requireKnownConnection(String changed) {
        if (datasource.url().isEmpty()
                || datasource.credential("user-name").isEmpty()
                || datasource.credential("password").isEmpty()) {
            throw ExitCode.FAILED.failure("Cannot change the " + changed + " of " + datasource.name()
                    + ", because only the server can resolve another part of its URL or login. Give the present "
                    + changed + ", or change it by hand.");
        }
    }

    private void setUrl(ApplicationUrl url) {
        if (!xa) {
            set("connection-url", url.complete());
            return;
        }
        String property =
                address() + "/xa-datasource-properties=" + (datasource.exists() ? datasource.xaUrlProperty() : "Url");
        if (datasource.exists()) {
            operations.add(property + ":remove");
        }
        operations.add(property + ":add(value=" + reference("url", url.complete()) + ")");
    }

    void size(int connections) {
        if (!datasource.value("*/max-pool-size").equals(String.valueOf(connections))) {
            target.begin("Pool", "allow " + connections + " connections");
            set("max-pool-size", String.valueOf(connections));
        }
    }

    /** @param isMariaDb whether the database server can run {@link #REQUIRE_WRITABLE} */
    void validate(JdbcDriver driver, boolean isMariaDb) {
        if (datasource.value("validation/validate-on-match").matches("(?i)(false)?")) {
            target.begin("Validation", "check each connection before it is used");
            set("validate-on-match", "true");
        }
        if (datasource.value("validation/exception-sorter/@class-name").isEmpty()) {
            target.begin("Validation", "drop a connection after a fatal error");
            set("exception-sorter-class-name", driver.sorterClass());
        }
        String checker = datasource.value("validation/valid-connection-checker/@class-name");
        if (isMariaDb) {
            prepareSwitchover(checker);
        } else if (checker.isEmpty()
                && datasource.value("validation/" + CHECK_SQL).isEmpty()) {
            target.begin("Validation", "use WildFly's connection checker");
            set(CHECKER, driver.checkerClass());
        }
    }

    /** WildFly ignores the validation statement while there is a checker. */
    private void prepareSwitchover(String checker) {
        requireWritable("new-connection-sql", "refuse new connections to a read-only server");
        if (!checker.isEmpty() && !checker.startsWith(JdbcDriver.EXTENSIONS)) {
            reportKept(CHECKER);
        } else if (requireWritable(CHECK_SQL, "drop pooled connections to a read-only server") && !checker.isEmpty()) {
            target.begin("Switchover", "remove the connection checker, which accepts a read-only server");
            operations.add(address() + ":undefine-attribute(name=valid-connection-checker-properties)");
            operations.add(address() + ":undefine-attribute(name=" + CHECKER + ")");
        }
    }

    /** Returns false if the attribute keeps the operator's own statement. */
    private boolean requireWritable(String attribute, String effect) {
        String statement = datasource.value("descendant::" + attribute);
        if (statement.matches(NO_EFFECT)) {
            target.begin("Switchover", effect);
            set(attribute, REQUIRE_WRITABLE);
        } else if (!statement.contains(REQUIRE_WRITABLE)) {
            reportKept(attribute);
            return false;
        }
        return true;
    }

    private void reportKept(String attribute) {
        target.report(
                "Warning",
                "your " + attribute
                        + " stays. For a switchover, it must fail on a read-only server; see docs/reference/datasources.md");
    }

    void setProperty(String name, String value) {
        Optional<String> stored = datasource.state().property(name);
        if (!stored.equals(Optional.of(value))) {
            target.begin("Server", "set " + name + "=" + value);
            operations.add("/system-property=" + name
                    + (stored.isPresent() ? ":write-attribute(name=value, value=" : ":add(value=")
                    + reference(name, value) + ")");
            changesProperty = true;
        }
    }

    private void set(String attribute, String value) {
        attributes.put(attribute, reference(attribute, value));
    }

    /** Keeps a value out of the script, where it would need quoting. */
    private String reference(String name, String value) {
        if (value.contains("${")) {
            throw ExitCode.USAGE.failure("WildFly would expand ${ in the " + name + ". Choose another one.");
        }
        values.put("reprise.db." + name, value);
        return "\"${reprise.db." + name + "}\"";
    }

    boolean isEmpty() {
        return attributes.isEmpty() && operations.isEmpty();
    }

    /** A running server starts a new datasource at once. */
    boolean needsReload() {
        return changesProperty || (datasource.exists() && !isEmpty());
    }

    String address() {
        return "/subsystem=datasources/" + (xa ? "xa-" : "") + "data-source=" + datasource.name();
    }

    String script() {
        List<String> lines = new ArrayList<>();
        if (datasource.exists()) {
            attributes.forEach(
                    (name, value) -> lines.add(address() + ":write-attribute(name=" + name + ", value=" + value + ")"));
        } else {
            lines.add(attributes.entrySet().stream()
                    .map(attribute -> attribute.getKey() + "=" + attribute.getValue())
                    .collect(Collectors.joining(", ", address() + ":add(", ")")));
        }
        lines.addAll(operations);
        return "batch\n" + String.join("\n", lines) + "\nrun-batch\n";
    }

    /** Returns the values of the script's expressions. */
    Map<String, String> values() {
        return values;
    }
}
