package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.permission.PermissionVerifier;

/** Tests what happens to open connections when their users change in the realm. */
class HeldLoginsTest {
    private final Map<String, FakeRealm.User> users = new HashMap<>();
    private final FakeRealm realm = new FakeRealm(users);
    private Instant now = Instant.EPOCH;
    private final SecurityDomainCheck check = new SecurityDomainCheck(domain(), Duration.ofSeconds(10), () -> now);
    private final List<String> ended = new ArrayList<>();
    private int lookups;

    private SecurityDomain domain() {
        SecurityDomain.Builder builder = SecurityDomain.builder();
        builder.addRealm("users", realm).build();
        return builder.setDefaultRealmName("users")
                .setPermissionMapper((mappable, roles) -> PermissionVerifier.ALL)
                .build();
    }

    private void put(String name, String roles) {
        users.put(name, new FakeRealm.User("secret", roles.split(" ")));
    }

    private Runnable connect(String name) {
        return check.find(name, "secret", "shop").orElseThrow().watch().start(cause -> ended.add(name));
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now = now.plus(HeldLogins.PAUSE);
            check.held().runOnce();
        }
    }

    private void countLookups() {
        realm.failWith(() -> {
            lookups++;
            return null;
        });
    }

    @Test
    void removedUserLosesEachOpenConnectionOnceAndCannotReturn() {
        put("ann", "reprise-client");
        put("bob", "reprise-client");
        List.of("ann", "ann", "bob").forEach(this::connect);
        connect("ann").run();
        pass(1);

        users.remove("ann");
        pass(9);

        assertThat(ended).containsExactly("ann", "ann");
        assertThat(check.find("ann", "secret", "shop")).isEmpty();
        pass(20);
        assertThat(ended).hasSize(2);
    }

    @Test
    void loginFromTheCacheDoesNotProlongARemovedUsersAccess() {
        put("ann", "reprise-client");
        connect("ann").run();
        users.remove("ann");
        pass(9);

        connect("ann");
        pass(1);

        assertThat(ended).containsExactly("ann");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            reprise-client,                     sales,                                true
            reprise-admin reprise-client,       reprise-client,                       true
            reprise-client,                     reprise-admin@shop,                   true
            reprise-client reprise-client@shop, reprise-client,                       true
            reprise-client@shop,                reprise-client@hr,                    true
            artemis-senders artemis-readers,    artemis-senders,                      true
            reprise-client,                     reprise-client sales reprise-monitor, false
            reprise-client reprise-admin@hr,    reprise-client,                       false
            """)
    void connectionEndsOnlyIfItsRightsChange(String before, String after, boolean ends) {
        put("ann", before);
        connect("ann");

        put("ann", after);
        pass(10);
        assertThat(ended).hasSize(ends ? 1 : 0);

        users.remove("ann");
        pass(10);
        assertThat(ended).hasSize(1);
    }

    @Test
    void newPasswordEndsNothing() {
        put("ann", "reprise-client");
        connect("ann");

        users.put("ann", new FakeRealm.User("rotated", "reprise-client"));
        pass(30);

        assertThat(ended).isEmpty();
    }

    @Test
    void outageEndsNothingAndOnlyDelaysARemoval() {
        put("ann", "reprise-client");
        put("bob", "reprise-client");
        List.of("ann", "bob").forEach(this::connect);

        realm.failWith(() -> new RealmUnavailableException("LDAP is away"));
        users.remove("ann");
        pass(600);
        assertThat(ended).isEmpty();

        realm.failWith(() -> null);
        pass(10);
        assertThat(ended).containsExactly("ann");
    }

    @Test
    void connectionsOfOneUserShareALookupAndClosedOnesNeedNone() {
        put("ann", "reprise-client");
        put("bob", "reprise-client");
        for (int connection = 0; connection < 10_000; connection++) {
            connect("ann");
        }
        connect("bob").run();
        countLookups();

        pass(27);

        assertThat(lookups).isEqualTo(3);
    }

    @Test
    void manyUsersAreCheckedInTurnAtALimitedRate() {
        int count = 12 * HeldLogins.MAX_CHECKS_PER_RUN;
        for (int user = 0; user < count; user++) {
            put("device" + user, "reprise-client");
            connect("device" + user);
        }
        users.remove("device" + (count - 1));
        countLookups();

        pass(11);
        assertThat(lookups).isEqualTo(11 * HeldLogins.MAX_CHECKS_PER_RUN);

        pass(1);
        assertThat(ended).containsExactly("device" + (count - 1));
    }
}
