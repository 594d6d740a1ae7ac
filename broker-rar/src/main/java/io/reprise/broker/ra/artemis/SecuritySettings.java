package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.artemis.Rights.Right;
import io.reprise.broker.ra.server.ServerController;
import java.lang.management.ManagementFactory;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * The {@code security-setting}s of WildFly's Artemis. Immutable.
 *
 * @param rolesByMatch for each address pattern, the rights of each role
 */
public record SecuritySettings(Map<String, Map<String, Set<Right>>> rolesByMatch) {
    private static final System.Logger LOG = SafeLogger.of(SecuritySettings.class);
    private static final String SETTINGS = "jboss.as:subsystem=messaging-activemq,server=default,security-setting=*";
    private static final SecuritySettings NONE = new SecuritySettings(Map.of());

    /** Returns a source of the current settings, which blocks after a change. There are none outside WildFly, or if any cannot be read. */
    public static Supplier<SecuritySettings> ofServer() {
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
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        Map<String, Map<String, Set<Right>>> settings = new HashMap<>();
        try {
            for (ObjectName setting : server.queryNames(new ObjectName(SETTINGS), null)) {
                settings.put(key(setting, "security-setting"), new HashMap<>());
            }
            for (ObjectName role : server.queryNames(new ObjectName(SETTINGS + ",role=*"), null)) {
                Set<Right> rights = EnumSet.noneOf(Right.class);
                for (Right right : Right.values()) {
                    if (Boolean.TRUE.equals(server.getAttribute(role, right.attribute()))) {
                        rights.add(right);
                    }
                }
                settings.computeIfAbsent(key(role, "security-setting"), added -> new HashMap<>())
                        .put(key(role, "role"), rights);
            }
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
        return new SecuritySettings(settings);
    }

    private static String key(ObjectName resource, String key) {
        String value = resource.getKeyProperty(key);
        return value.startsWith("\"") ? ObjectName.unquote(value) : value;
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
