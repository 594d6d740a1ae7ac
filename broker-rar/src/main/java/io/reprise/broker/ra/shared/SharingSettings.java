package io.reprise.broker.ra.shared;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.ra.environment.BooleanProperty;
import java.util.Optional;

/**
 * The datasource with which a bean or the senders share their transactions.
 *
 * @param required whether nothing commits while the datasource is unusable, instead of committing without a slot
 */
public record SharingSettings(String jndiName, boolean required) {
    /** Names the datasource for senders, and for the beans that name none. */
    public static final String PROPERTY = "reprise.sharedDataSource";

    static final String REQUIRED_PROPERTY = "reprise.sharedDataSourceRequired";

    /** Stands for no datasource. */
    static final String NONE = "none";

    /**
     * Returns the settings of the system properties; empty if they name no datasource.
     *
     * @throws BrokerException if one is invalid
     */
    public static Optional<SharingSettings> ofSenders() {
        return ofBean(Optional.empty(), Optional.empty());
    }

    /** Like {@link #ofSenders}, with the activation properties that override the system properties. */
    public static Optional<SharingSettings> ofBean(Optional<String> jndiName, Optional<Boolean> required) {
        boolean isRequired = required.orElseGet(new BooleanProperty(REQUIRED_PROPERTY, true)::read);
        return Optional.of(jndiName.orElseGet(() -> System.getProperty(PROPERTY, ""))
                        .strip())
                .filter(name -> !name.isEmpty() && !name.equalsIgnoreCase(NONE))
                .map(name -> new SharingSettings(name, isRequired));
    }
}
