package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.wildfly.security.auth.realm.BruteForceRealmWrapper;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.SecurityIdentity;
import org.wildfly.security.auth.server.SecurityRealm;
import org.wildfly.security.evidence.PasswordGuessEvidence;
import org.wildfly.security.permission.PermissionVerifier;

class RealmUsersTest {
    @AutoClose("shutdownNow")
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private final SecurityDomain domain = SecurityDomain.builder()
            .addRealm(
                    "users",
                    BruteForceRealmWrapper.create()
                            .wrapping(new FakeRealm(Map.of("till", new FakeRealm.User("secret"))))
                            .setRealmName("users")
                            .withExecutor(timer)
                            .setMaxFailedAttempts(1)
                            .wrap(SecurityRealm.class))
            .build()
            .setDefaultRealmName("users")
            .setPermissionMapper((mappable, roles) -> PermissionVerifier.ALL)
            .build();
    private Instant now = Instant.EPOCH;
    private final RealmUsers users = new RealmUsers(domain, Set::of, () -> now);

    @Test
    void aLockOutBeforeTheAliasesAreKnownRefusesTheLogin() throws Exception {
        SecurityIdentity till = logIn("secret");

        lockOut();

        assertThatThrownBy(() -> users.of(till, true)).hasMessageContaining("locked out");
    }

    @Test
    void aSessionOutlastsALockOut() throws Exception {
        SecurityIdentity till = logIn("secret");
        User before = users.of(till, true);

        lockOut();
        now = now.plus(Duration.ofHours(1));

        assertThat(users.of(till, true)).isEqualTo(before);
    }

    private void lockOut() {
        assertThatThrownBy(() -> logIn("wrong")).isInstanceOf(SecurityException.class);
    }

    private SecurityIdentity logIn(String password) throws RealmUnavailableException {
        return domain.authenticate("till", new PasswordGuessEvidence(password.toCharArray()));
    }
}
