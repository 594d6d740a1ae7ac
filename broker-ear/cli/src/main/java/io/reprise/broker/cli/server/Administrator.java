package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Connection;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The first user, in the files of WildFly's application realm. They are written directly, because {@code add-user.sh}
 * takes the password on its command line.
 */
record Administrator(WildFly wildFly, String name, String password) {
    static final String DEFAULT_NAME = "admin";
    static final List<String> ROLES = List.of("reprise-admin", "reprise-client");
    static final String USERS_FILE = "application-users.properties";
    private static final String ROLES_FILE = "application-roles.properties";

    /** Returns the user for an upgrade that names none: the only administrator, so that it adds no second one, or else {@code admin}. */
    static String existingName(WildFly wildFly) throws IOException {
        Properties roles = load(wildFly, ROLES_FILE);
        List<String> names = roles.stringPropertyNames().stream()
                .filter(user -> roles.getProperty(user).contains(ROLES.get(0)))
                .toList();
        return names.size() == 1 ? names.get(0) : DEFAULT_NAME;
    }

    /** Returns whether the user exists with the roles. An existing user's password is never replaced. */
    boolean isComplete() throws IOException {
        if (!name.matches("[\\w.@-]+")) {
            throw ExitCode.USAGE.failure("The user's name may contain only A-Z, a-z, 0-9 and _.@-");
        }
        String stored = read(USERS_FILE);
        if (!stored.isEmpty() && !stored.equals(digest())) {
            throw ExitCode.DENIED.failure("WildFly already has the user " + name
                    + ", with another password. Give that password, or choose another user with --user.");
        }
        return !stored.isEmpty() && roles().containsAll(ROLES);
    }

    BrokerHttp connectTo(String address) {
        return BrokerHttp.ofAnyVersion(BrokerHttp.baseUrl(address), Connection.basic(name, password));
    }

    boolean hasLocalPassword() throws IOException {
        return !read(USERS_FILE).isEmpty();
    }

    void add() throws IOException {
        write(USERS_FILE, digest());
        write(
                ROLES_FILE,
                String.join(
                        ",",
                        Stream.concat(roles().stream(), ROLES.stream())
                                .distinct()
                                .toList()));
    }

    private String digest() {
        return Distribution.hex("MD5", (name + ":ApplicationRealm:" + password).getBytes(UTF_8));
    }

    private List<String> roles() throws IOException {
        return split(read(ROLES_FILE));
    }

    /** Returns the roles of all users in the files. */
    static Map<String, List<String>> rolesByUser(WildFly wildFly) throws IOException {
        Properties roles = load(wildFly, ROLES_FILE);
        return roles.stringPropertyNames().stream()
                .collect(Collectors.toMap(user -> user, user -> split(roles.getProperty(user))));
    }

    private static List<String> split(String roles) {
        return Stream.of(roles.split(","))
                .map(String::strip)
                .filter(role -> !role.isEmpty())
                .toList();
    }

    private String read(String file) throws IOException {
        return load(wildFly, file).getProperty(name, "").strip();
    }

    private static Properties load(WildFly wildFly, String file) throws IOException {
        Properties values = new Properties();
        if (Files.exists(wildFly.configuration(file))) {
            values.load(new StringReader(Files.readString(wildFly.configuration(file))));
        }
        return values;
    }

    private void write(String file, String value) throws IOException {
        Path path = wildFly.configuration(file);
        List<String> lines = new ArrayList<>(Files.readAllLines(path));
        lines.removeIf(line -> line.matches("\\s*" + Pattern.quote(name) + "\\s*[=:].*"));
        lines.add(name + "=" + value);
        Files.write(path, lines);
    }
}
