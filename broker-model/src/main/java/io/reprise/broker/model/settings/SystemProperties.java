package io.reprise.broker.model.settings;

import io.reprise.broker.model.error.DidYouMean;
import io.reprise.broker.model.error.ErrorText;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/** Declares every system property under {@code reprise.}, so that a misspelled one is noticed and the support bundle omits none. Thread-safe. */
public final class SystemProperties {
    private static final String PREFIX = "reprise.";

    /** An {@link AttributeList} declares the members of each, and fails the deployment for any other. */
    private static final List<String> FAMILIES = names("engine.", "login.", "upgrade.", "web.", "wire.");

    private static final List<String> SETTINGS = names(
            "db.connections",
            "failurePauseInterval",
            "hookConnections",
            "maxDeliveryThreads",
            "maxSequentialDeliveryFailures",
            "maxUnconfirmedMessages",
            "outageExceptions",
            "overlapXa",
            "redeployOnRecovery",
            "rejectExceptions",
            "sharedDataSource",
            "sharedDataSourceRequired",
            "testMode");

    /** What the set-up scripts write, or leave as expressions in the server's configuration. */
    private static final List<String> INSTALLATION = names(
            "artemis.redirectBeans",
            "cluster.address",
            "cluster.channelFactory",
            "cluster.members",
            "cluster.port",
            "factory.",
            "jndi.default",
            "jndi.managed",
            "jndi.target",
            "jndi.unmanaged",
            "mdb.pool",
            "mode",
            "provisioned",
            "setup.");

    /** The other inputs of the scripts and the test kit. They are never reported, because even a URL may hold a password. */
    private static final List<String> INPUTS = names(
            "bridge.",
            "cluster.keyStore",
            "cluster.keyStorePassword",
            "cluster.trustStore",
            "cluster.trustStorePassword",
            "datasource.",
            "db.driver",
            "db.password",
            "db.url",
            "db.user",
            "server.allowUntested",
            "server.config",
            "slsb.pool",
            "test.",
            "token.",
            "undo.keepDriver");

    /** The members of the families that have been read. They are declared in modules that this one cannot see. */
    private static final Set<String> MEMBERS = new ConcurrentSkipListSet<>();

    private SystemProperties() {}

    private static List<String> names(String... names) {
        return Stream.of(names).map(PREFIX::concat).toList();
    }

    static void addMembers(Collection<String> names) {
        MEMBERS.addAll(names);
    }

    /** Returns the names under {@code reprise.} that nothing reads, in order. */
    public static List<String> unknownIn(Properties properties) {
        return own(properties)
                .filter(name -> !isReported(name) && !covers(INPUTS, name))
                .toList();
    }

    /** Returns a question that starts with a space, or nothing if no property has a similar name. */
    public static String suggestionFor(String unknown) {
        return DidYouMean.ofQualified(
                unknown,
                Stream.of(SETTINGS, INSTALLATION, INPUTS, MEMBERS)
                        .flatMap(Collection::stream)
                        .filter(name -> !name.endsWith("."))
                        .toList());
    }

    /** Returns the settings for a support bundle. Secrets and unknown names appear without their values. */
    public static Map<String, String> report(Properties properties) {
        Map<String, String> values = new TreeMap<>();
        own(properties)
                .filter(name -> !covers(INPUTS, name))
                .forEach(name -> values.put(
                        name,
                        isReported(name) && !ErrorText.isSecret(name)
                                ? properties.getProperty(name, "")
                                : ErrorText.HIDDEN));
        return values;
    }

    private static Stream<String> own(Properties properties) {
        return properties.stringPropertyNames().stream()
                .filter(name -> name.toLowerCase(Locale.ROOT).startsWith(PREFIX))
                .sorted();
    }

    private static boolean isReported(String name) {
        return covers(FAMILIES, name) || covers(SETTINGS, name) || covers(INSTALLATION, name);
    }

    /** An entry that ends with a dot is a prefix. */
    private static boolean covers(List<String> entries, String name) {
        return entries.stream().anyMatch(entry -> entry.endsWith(".") ? name.startsWith(entry) : name.equals(entry));
    }
}
