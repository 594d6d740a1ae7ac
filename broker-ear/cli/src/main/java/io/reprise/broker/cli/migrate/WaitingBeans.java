package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import io.reprise.broker.model.spi.consumer.UnconfirmedMessages;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the beans that wait for each commit, because they have one session. */
final class WaitingBeans {
    private static final String UNCONFIRMED = UnconfirmedMessages.PROPERTY;

    private WaitingBeans() {}

    /** Returns the activation properties with what {@link #of} needs. An expression without a value stays, because it hides no problem. */
    static Map<String, String> resolve(String file, Map<String, String> activation, Expressions expressions) {
        Map<String, String> properties = new HashMap<>(activation);
        properties.putIfAbsent(UNCONFIRMED, "${reprise." + UNCONFIRMED + ":}");
        properties.replaceAll((name, value) -> {
            try {
                return name.matches("(?i)maxSession|acknowledgeMode|" + UNCONFIRMED)
                        ? expressions.resolve(file, value).strip()
                        : value;
            } catch (UnreadableInputException unresolved) {
                return value;
            }
        });
        return properties;
    }

    /** A Dups-ok bean does not wait without a transaction, and with one it waits on Artemis too. */
    static Optional<Finding> of(String bean, Map<String, String> properties) {
        boolean waits = properties.getOrDefault("maxSession", "").equals("1")
                && properties.getOrDefault(UNCONFIRMED, "").isEmpty()
                && !properties.getOrDefault("acknowledgeMode", "").matches("(?i)dups.ok.*");
        return waits
                ? Optional.of(new Finding(
                        bean,
                        "maxSession=1",
                        "It waits for the database after each message. Without a transaction, it did not wait on Artemis.",
                        "If it needs more than about 100 messages a second, and a crash may repeat several, set "
                                + UNCONFIRMED + "=" + UnconfirmedMessages.DEFAULT_LIMIT + "."))
                : Optional.empty();
    }
}
