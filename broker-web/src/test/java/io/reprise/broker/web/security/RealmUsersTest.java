package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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
    private final RealmUsers users = new RealmUsers(domain, () -> now);

    @Test
    void aLockOutBeforeTheAliasesAreKnownRefusesTheLogin() throws Exception {
        SecurityIdentity till = logIn("secret");

        lockOut();

        assertThatThrownBy(() -> users.of(till)).hasMessageContaining("locked out");
    }

    @Test
    void aSessionOutlastsALockOut() throws Exception {
        SecurityIdentity till = logIn("secret");
        User before = users.of(till);

        lockOut();
        now = now.plus(Duration.ofHours(1));

        assertThat(users.of(till)).isEqualTo(before);
    }

    @Test
    void alarmNeedsNoLoginForUsersThatWereRestrictedBeforeTheStart() {
        try (InMemoryBroker engine = InMemoryBroker.start()) {
            for (String name : List.of("gone", "till")) {
                engine.administration()
                        .objects()
                        .create(
                                ObjectName.of(ObjectKind.CLIENT_USERNAME, name),
                                ObjectKind.CLIENT_USERNAME.attributes().defaults());

                assertThat(alarmedVpns(new AliasAlarm(engine.broker(), users, () -> now)))
                        .hasSize(name.equals("till") ? 1 : 0);
            }
        }
    }

    @Test
    void alarmNamesOnlyOpenVpnsThatRestrictAUser() throws Exception {
        try (InMemoryBroker engine = InMemoryBroker.start()) {
            BrokerSpi broker = engine.broker();
            AliasAlarm alarm = new AliasAlarm(broker, users, () -> now);
            broker.createVpn(VpnName.of("hr"), VpnSettings.OPEN);
            alarm.runOnce();
            ObjectName till = ObjectName.of(ObjectKind.CLIENT_USERNAME, "till");
            broker.administration("default").objects().create(till, Acl.withProfile("default"));
            broker.administration("hr")
                    .objects()
                    .create(till, ObjectKind.CLIENT_USERNAME.attributes().defaults());
            assertThat(alarmedVpns(alarm)).isEmpty();

            users.of(logIn("secret"));
            assertThat(alarmedVpns(alarm)).containsExactly("hr");
            AlarmView raised =
                    broker.shared(Alarms.class, Alarms::new).list("hr").get(0);
            assertThat(raised.detail()).contains("username 'till'", "the realm of user '");
            assertThat(raised.teamDetail()).contains("username 'till'").doesNotContain("of user");

            broker.administration("hr").changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.CLOSED, true), -1);
            assertThat(alarmedVpns(alarm)).isEmpty();
        }
    }

    private static List<String> alarmedVpns(AliasAlarm alarm) {
        alarm.runOnce();
        Alarms alarms = alarm.broker().shared(Alarms.class, Alarms::new);
        return alarm.broker().vpnNames().stream()
                .filter(vpn -> alarms.isActive(AlarmCode.ALIASES_UNRESTRICTED, vpn, ""))
                .toList();
    }

    private void lockOut() {
        assertThatThrownBy(() -> logIn("wrong")).isInstanceOf(SecurityException.class);
    }

    private SecurityIdentity logIn(String password) throws RealmUnavailableException {
        return domain.authenticate("till", new PasswordGuessEvidence(password.toCharArray()));
    }
}
