package io.reprise.broker.web;

import io.reprise.broker.web.security.Roles;
import io.undertow.security.idm.Account;
import io.undertow.security.idm.Credential;
import io.undertow.security.idm.IdentityManager;
import io.undertow.security.idm.PasswordCredential;
import java.security.Principal;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The test users, all with the password {@code secret}. Each role has a user of the same name. In addition, {@code
 * browser} is a monitor who may see payloads, and {@code guest} has only another application's role. A name with {@code @} lists the user's roles, as in {@code admin@hr,client}.
 */
final class RoleUsers implements IdentityManager {
    static final String PASSWORD = "secret";
    private static final Map<String, Set<String>> ROLES = Map.of(
            "admin", Set.of(Roles.ADMIN),
            "operator", Set.of(Roles.OPERATOR),
            "monitor", Set.of(Roles.MONITOR),
            "browser", Set.of(Roles.MONITOR, Roles.BROWSE),
            "browse", Set.of(Roles.BROWSE),
            "client", Set.of(Roles.CLIENT),
            "guest", Set.of("guest"));

    private record User(String name) implements Account {
        @Override
        public Principal getPrincipal() {
            return () -> name;
        }

        @Override
        public Set<String> getRoles() {
            if (name.contains("@")) {
                return Stream.of(name.split(",")).map("reprise-"::concat).collect(Collectors.toSet());
            }
            return ROLES.getOrDefault(name, Set.of());
        }
    }

    @Override
    public Account verify(Account account) {
        return account;
    }

    @Override
    public @Nullable Account verify(String id, Credential credential) {
        boolean passwordMatches = credential instanceof PasswordCredential password
                && PASSWORD.equals(String.valueOf(password.getPassword()));
        return passwordMatches && (ROLES.containsKey(id) || id.contains("@")) ? new User(id) : null;
    }

    @Override
    public @Nullable Account verify(Credential credential) {
        return null;
    }
}
