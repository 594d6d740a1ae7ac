package io.reprise.broker.web.server;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import javax.naming.NamingException;
import javax.naming.directory.DirContext;
import javax.naming.directory.SearchResult;

/** Reads all names of a user through Elytron's LDAP realm, whose API reveals neither the entry nor the filter. Thread-safe. */
public final class LdapNames {
    private static final String REALM = "org.wildfly.security.auth.realm.ldap.LdapSecurityRealm";
    private static final String IDENTITY = REALM + "$LdapRealmIdentity";

    private final Field realmOfIdentity;
    private final Field mappingOfRealm;
    private final Field filterName;
    private final Method obtainContext;
    private final Method closeContext;
    private final Method search;
    private final Method getEntry;

    private LdapNames(Class<?> identity) throws ReflectiveOperationException {
        realmOfIdentity = open(identity.getDeclaredField("this$0"));
        Class<?> realm = realmOfIdentity.getType();
        mappingOfRealm = open(realm.getDeclaredField("identityMapping"));
        filterName = open(mappingOfRealm.getType().getDeclaredField("filterName"));
        obtainContext = open(realm.getDeclaredMethod("obtainContext"));
        closeContext = open(realm.getDeclaredMethod("closeContext", DirContext.class));
        search = open(identity.getDeclaredMethod("getIdentity", DirContext.class, Collection.class, Collection.class));
        getEntry = open(search.getReturnType().getDeclaredMethod("getEntry"));
    }

    static void probe() throws ReflectiveOperationException {
        var unused = new LdapNames(Class.forName(IDENTITY));
    }

    /**
     * Returns the names of a {@code RealmIdentity}, or none if it has no LDAP entry. Blocks for one search.
     *
     * @throws IllegalStateException if they cannot be read
     */
    public static List<String> of(Object realmIdentity) {
        if (RealmIdentities.isLockedOut(realmIdentity)) {
            throw new IllegalStateException("The user is locked out");
        }
        Object identity = RealmIdentities.unwrap(realmIdentity, IDENTITY);
        try {
            return identity == null ? List.of() : new LdapNames(identity.getClass()).read(identity);
        } catch (ReflectiveOperationException | NamingException e) {
            throw new IllegalStateException(
                    Objects.requireNonNullElse(e.getCause(), e).toString(), e);
        }
    }

    private List<String> read(Object identity) throws ReflectiveOperationException, NamingException {
        Object realm = realmOfIdentity.get(identity);
        LdapFilter filter = new LdapFilter((String) filterName.get(mappingOfRealm.get(realm)));
        Object context = obtainContext.invoke(realm);
        try {
            Object found = search.invoke(identity, context, filter.attributes(), null);
            return found == null ? List.of() : filter.namesOf((SearchResult) getEntry.invoke(found));
        } finally {
            closeContext.invoke(realm, context);
        }
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }
}
