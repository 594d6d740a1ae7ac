package io.reprise.broker.web.server;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out where one of Elytron's {@code RealmIdentity} objects comes from, which its API does not reveal. */
public final class RealmIdentities {
    private static final String REALMS = "org.wildfly.security.auth.realm.";
    private static final String LOCK_OUT = REALMS + "BruteForceRealmWrapper";
    private static final List<String> LOCAL_REALMS =
            List.of("LegacyPropertiesSecurityRealm", "FileSystemSecurityRealm");
    private static final int MAX_WRAPPERS = 8;

    private RealmIdentities() {}

    static void probe() throws ClassNotFoundException {
        for (String realm : LOCAL_REALMS) {
            Class.forName(REALMS + realm);
        }
        try {
            Class.forName(LOCK_OUT);
        } catch (ClassNotFoundException olderServerLocksNobodyOut) {
            return;
        }
        Class.forName(LOCK_OUT + "$DisabledRealmIdentity");
    }

    /** Returns whether the server hides the user's data, after too many wrong passwords. */
    public static boolean isLockedOut(Object realmIdentity) {
        return unwrap(realmIdentity, LOCK_OUT + "$Disabled") != null;
    }

    /** Returns whether the user is in a properties or file system realm, which has no aliases. */
    public static boolean isLocal(Object realmIdentity) {
        return LOCAL_REALMS.stream().anyMatch(realm -> unwrap(realmIdentity, REALMS + realm + "$") != null);
    }

    /** Returns the identity, or one that it wraps, whose class name starts with the prefix. */
    static @Nullable Object unwrap(Object realmIdentity, String classPrefix) {
        Object identity = realmIdentity;
        try {
            for (int depth = 0; identity != null && depth <= MAX_WRAPPERS; depth++) {
                if (identity.getClass().getName().startsWith(classPrefix)) {
                    return identity;
                }
                identity = wrappedBy(identity);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return null;
    }

    /** The caching, distributed, failover and aggregate realms each wrap the identity that checks the password. */
    private static @Nullable Object wrappedBy(Object identity) throws IllegalAccessException {
        for (Class<?> type = identity.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && field.getType().getName().endsWith("RealmIdentity")) {
                    field.setAccessible(true);
                    return field.get(identity);
                }
            }
        }
        return null;
    }
}
