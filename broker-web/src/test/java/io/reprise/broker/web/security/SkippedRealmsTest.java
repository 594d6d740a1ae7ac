package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.wildfly.security.auth.realm.DistributedSecurityRealm;
import org.wildfly.security.auth.realm.FailoverSecurityRealm;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.event.SecurityRealmUnavailableEvent;
import org.wildfly.security.permission.PermissionVerifier;

/** Tests an outage of a directory behind the realms of Elytron that hide it. */
class SkippedRealmsTest {
    private static final FakeRealm.User CLIENT = new FakeRealm.User("secret", "reprise-client");

    private final Map<String, FakeRealm.User> inDirectory = new HashMap<>(Map.of("ann", CLIENT, "bob", CLIENT));
    private final Map<String, FakeRealm.User> inFallback = new HashMap<>();
    private final FakeRealm directory = new FakeRealm(inDirectory);
    private final FakeRealm fallback = new FakeRealm(inFallback);
    private final List<String> ended = new ArrayList<>();
    private final List<String> audited = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    enum Wrapper {
        FAILOVER,
        DISTRIBUTED
    }

    private SecurityDomainCheck checkBehind(Wrapper wrapper) {
        SecurityDomain.Builder builder = SecurityDomain.builder();
        builder.addRealm(
                        "users",
                        wrapper == Wrapper.FAILOVER
                                ? new FailoverSecurityRealm(directory, fallback, cause -> reportOutage())
                                : new DistributedSecurityRealm(true, index -> reportOutage(), directory, fallback))
                .build();
        SecurityDomain domain = builder.setDefaultRealmName("users")
                .setPermissionMapper((mappable, roles) -> PermissionVerifier.ALL)
                .setSecurityEventListener(event -> {
                    if (event instanceof SecurityRealmUnavailableEvent outage) {
                        audited.add(outage.getRealmName());
                    }
                })
                .build();
        return new SecurityDomainCheck(domain, Duration.ofSeconds(10), () -> now);
    }

    /** Stands for WildFly's {@code emit-events}. {@code LdapIT} has the real one. */
    private static void reportOutage() {
        SecurityDomain current = SecurityDomain.getCurrent();
        if (current != null) {
            current.handleSecurityEvent(
                    new SecurityRealmUnavailableEvent(current.getCurrentSecurityIdentity(), "ldap"));
        }
    }

    private void stopDirectory() {
        directory.failWith(() -> new RealmUnavailableException("LDAP is away"));
    }

    private void connect(SecurityDomainCheck check, String name) {
        check.find(name, "secret", "shop").orElseThrow().watch().start(cause -> ended.add(name));
    }

    private void checkAll(SecurityDomainCheck check) {
        now = now.plusSeconds(10);
        check.held().runOnce();
    }

    @ParameterizedTest
    @EnumSource
    void outageEndsNothingAndOnlyDelaysARemoval(Wrapper wrapper) {
        try (SecurityDomainCheck check = checkBehind(wrapper)) {
            connect(check, "ann");
            connect(check, "bob");
            checkAll(check);

            stopDirectory();
            inDirectory.remove("ann");
            inFallback.put("bob", new FakeRealm.User("another", "guests"));
            checkAll(check);
            checkAll(check);
            assertThat(ended).isEmpty();
            assertThat(audited).containsOnly("ldap");

            directory.failWith(() -> null);
            checkAll(check);
            assertThat(ended).containsExactly("ann");
        }
    }

    @ParameterizedTest
    @EnumSource
    void userWhomTheFallbackHasConfirmedCanBeRemovedDuringTheOutage(Wrapper wrapper) {
        try (SecurityDomainCheck check = checkBehind(wrapper)) {
            inFallback.put("ann", CLIENT);
            connect(check, "ann");
            connect(check, "bob");
            stopDirectory();
            checkAll(check);

            inFallback.remove("ann");
            checkAll(check);

            assertThat(ended).containsExactly("ann");
        }
    }

    /** A bean that is told of a wrong password never retries. */
    @ParameterizedTest
    @EnumSource
    void outageIsNotAWrongPasswordUnlessTheFallbackKnowsTheUser(Wrapper wrapper) {
        try (SecurityDomainCheck check = checkBehind(wrapper)) {
            assertThat(check.find("stranger", "secret", "shop")).isEmpty();
            inFallback.put("bob", CLIENT);

            stopDirectory();

            assertThatThrownBy(() -> check.find("ann", "secret", "shop"))
                    .hasMessageContainingAll("can't be checked now", "[ldap]");
            assertThat(check.find("bob", "wrong", "shop")).isEmpty();
            assertThat(check.find("bob", "secret", "shop")).isPresent();
        }
    }
}
