package io.reprise.broker.model.spi.artemis;

import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What becomes of the properties of a connection factory definition when it names Reprise's adapter. WildFly calls a setter for each, and
 * fails the deployment if there is none. Most of Artemis's names have hyphens, which no Java method can have.
 */
public final class FactoryProperties {
    public static final Set<String> APPLIED = Set.of(
            "clientId",
            "connectionMode",
            "deserializationAllowList",
            "deserializationBlackList",
            "deserializationDenyList",
            "deserializationWhiteList",
            "password",
            "sendDirect",
            "startupTimeout",
            "tracking",
            "user",
            "userName",
            "vpn");

    /** Those of Artemis's that the adapter accepts with a warning. Artemis ignores {@code entries} and {@code transaction} too. */
    public static final Set<String> WITHOUT_EFFECT =
            Set.of("connector", "connectors", "entries", "ha", "server", "transaction");

    public static final String NO_EFFECT =
            "It has no effect: the factory connects to Reprise inside this server, and the definition's own elements give its name and transactions.";

    private static final String TO_ALLOW_LIST = "Rename it to deserializationAllowList.";
    private static final String TO_DENY_LIST = "Rename it to deserializationDenyList.";
    private static final Map<String, String> FIXES = Map.ofEntries(
            Map.entry("client-id", "Rename it to clientId."),
            Map.entry("max-pool-size", "Use the definition's element maxPoolSize."),
            Map.entry("min-pool-size", "Use the definition's element minPoolSize."),
            Map.entry("deserialization-allow-list", TO_ALLOW_LIST),
            Map.entry("deserialization-white-list", TO_ALLOW_LIST),
            Map.entry("deserialization-block-list", TO_DENY_LIST),
            Map.entry("deserialization-black-list", TO_DENY_LIST),
            Map.entry(
                    "allow-local-transactions",
                    "Replace it with connectionMode=local-transactions if it is true, and otherwise with connectionMode=managed."),
            Map.entry("group-id", "Remove it, and set JMSXGroupID on each message."),
            Map.entry("auto-group", "Remove it. If it is true, set JMSXGroupID on each message."),
            Map.entry("pre-acknowledge", "Remove it. A message is then acknowledged as the session's mode says."),
            Map.entry("consumer-window-size", "Remove it, and set the queue's prefetch if necessary."),
            Map.entry("consumer-max-rate", "Remove it. Reprise does not limit a consumer's rate."),
            Map.entry("producer-max-rate", "Remove it. Reprise does not limit a producer's rate."),
            Map.entry("discovery-group", "Remove it. For a remote Artemis, remove resourceAdapter instead."));

    private FactoryProperties() {}

    /** Returns whether a definition with this property deploys. Some are for WildFly itself, or for the adapter as a whole. */
    public static boolean isAccepted(String name) {
        return APPLIED.contains(beanProperty(name))
                || hasNoEffect(name)
                || name.matches(
                        "ra\\.[dD]rainTimeout|ironjacamar\\.security(\\.(domain|elytron(-authentication-context)?))?");
    }

    public static boolean hasNoEffect(String name) {
        return WITHOUT_EFFECT.contains(beanProperty(name));
    }

    /** Says what to do with a property that is not {@linkplain #isAccepted accepted}. */
    public static String fix(String name) {
        return FIXES.getOrDefault(name, "Remove it. docs/migrating.md lists the properties of Reprise's adapter.");
    }

    private static String beanProperty(String name) {
        String plain = name.replaceFirst("^mcf\\.", "");
        return plain.isEmpty() ? plain : plain.substring(0, 1).toLowerCase(Locale.ROOT) + plain.substring(1);
    }
}
