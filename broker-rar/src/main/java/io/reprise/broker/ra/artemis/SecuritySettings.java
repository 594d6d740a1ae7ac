package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.artemis.Rights.Right;
import io.reprise.broker.ra.server.ManagementResource;
import io.reprise.broker.ra.server.ServerController;
import io.reprise.broker.ra.server.ServerServices;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code security-setting}s of WildFly's Artemis. Immutable.
 *
 * @param rolesByMatch for each address pattern, the rights of each role
 */
public record SecuritySettings(Map<String, Map<String, Set<Right>>> rolesByMatch) {
    private static final System.Logger LOG = SafeLogger.of(SecuritySettings.class);
    private static final String SETTINGS = "subsystem=messaging-activemq/server=default/security-setting=*";
    private static final SecuritySettings NONE = new SecuritySettings(Map.of());

    /** Returns a source of the current settings, which blocks after a change. There are none outside WildFly, or if any cannot be read. */
    public static Supplier<SecuritySettings> ofServer() {
        if (!ServerServices.isInServer()) {
            return () -> NONE;
        }
        CachedRead<SecuritySettings> settings = new CachedRead<>();
        return () -> {
            try {
                return settings.get(ServerController.modelVersion(), SecuritySettings::read);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "Cannot read Artemis's security settings", e);
                return NONE;
            }
        };
    }

    private static SecuritySettings read() {
        LOG.log(System.Logger.Level.DEBUG, "Reading the security settings of Artemis");
        return new SecuritySettings(ManagementResource.ROOT
                .find(SETTINGS)
                .collect(Collectors.toMap(ManagementResource::name, SecuritySettings::rolesOf)));
    }

    private static Map<String, Set<Right>> rolesOf(ManagementResource setting) {
        return setting.find("role=*")
                .collect(Collectors.toMap(
                        ManagementResource::name,
                        role -> Stream.of(Right.values())
                                .filter(right -> role.isTrue(right.attribute()))
                                .collect(Collectors.toSet())));
    }

    public Rights rightsOf(Set<String> roles) {
        Map<String, Set<Right>> byMatch = new HashMap<>();
        rolesByMatch.forEach((match, granted) -> byMatch.put(
                match,
                roles.stream()
                        .flatMap(role -> granted.getOrDefault(role, Set.of()).stream())
                        .collect(Collectors.toSet())));
        return new Rights(byMatch, false);
    }
}
