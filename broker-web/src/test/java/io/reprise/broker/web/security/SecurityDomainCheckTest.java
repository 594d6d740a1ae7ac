package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.AccountCheck;
import io.reprise.broker.model.spi.access.Credentials;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.wildfly.security.auth.permission.LoginPermission;
import org.wildfly.security.auth.principal.NamePrincipal;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.SecurityIdentity;
import org.wildfly.security.evidence.PasswordGuessEvidence;
import org.wildfly.security.permission.PermissionVerifier;

/** Tests how the credentials of beans and applications are checked against an Elytron security domain. */
class SecurityDomainCheckTest {
    private final FakeRealm realm = new FakeRealm(Map.of(
            "shopper", new FakeRealm.User("secret", "reprise-client", "guests"),
            "root", new FakeRealm.User("secret", "reprise-admin"),
            "watcher", new FakeRealm.User("secret", "reprise-monitor", "reprise-operator", "reprise-browse"),
            "guest", new FakeRealm.User("secret", "guests"),
            "nobody", new FakeRealm.User("secret")));
    private final SecurityDomain domain = domain(new LoginPermission());
    private Instant now = Instant.EPOCH;
    private final SecurityDomainCheck check = new SecurityDomainCheck(domain, Duration.ofSeconds(10), () -> now);

    /**
     * Builds a domain with a name rewriter, as an administrator might configure it. Names that start with a digit are
     * invalid, and all others are converted to lower case.
     */
    private SecurityDomain domain(LoginPermission... permitted) {
        SecurityDomain.Builder builder = SecurityDomain.builder();
        builder.addRealm("users", realm).build();
        return builder.setDefaultRealmName("users")
                .setPreRealmRewriter((String name) -> name.matches("[0-9].*") ? null : name.toLowerCase(Locale.ROOT))
                .setPermissionMapper((mappable, roles) -> permission ->
                        List.of(permitted).contains(permission) && PermissionVerifier.ALL.implies(permission))
                .build();
    }

    @Test
    void clientOrAdminWithTheRightPasswordIsAccepted() {
        assertThat(client(check, "shopper", "secret"))
                .contains(new ClientIdentity("shopper", ClientIdentity.IN_SERVER, false, true, List.of()));
        assertThat(client(check, "root", "secret"))
                .contains(new ClientIdentity("root", ClientIdentity.IN_SERVER, true));
    }

    @Test
    void identityUsesTheNameAsRewrittenByTheDomain() {
        assertThat(client(check, "SHOPPER", "secret"))
                .contains(new ClientIdentity("shopper", ClientIdentity.IN_SERVER, false, true, List.of()));
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', textBlock = """
            shopper, wrong
            shopper, Secret
            shopper, ""
            shopper, "secret "
            stranger, secret
            stranger, ""
            anonymous, secret
            guest, secret
            nobody, secret
            watcher, secret
            7shopper, secret
            " ", secret
            """)
    void wrongCredentialsOrMissingRoleAreRejected(String username, String password) {
        assertThat(client(check, username, password)).isEmpty();
    }

    @Test
    void userWithoutLoginPermissionIsRejected() {
        assertThat(client(new SecurityDomainCheck(domain(), Duration.ZERO, () -> now), "shopper", "secret"))
                .isEmpty();
    }

    @Test
    void onlyAnAcceptedPasswordIsCachedAndItsUseDoesNotProlongIt() {
        assertThat(client(check, "shopper", "secret")).isPresent();

        assertThat(client(check, "shoppers", "ecret")).isEmpty();
        realm.failWith(() -> new RealmUnavailableException("asked again"));

        now = now.plusSeconds(9);
        assertThat(client(check, "shopper", "secret")).isPresent();

        now = now.plusSeconds(1);
        assertThatThrownBy(() -> client(check, "shopper", "secret")).hasMessageContaining("asked again");
    }

    @Test
    void wrongPasswordSendsTheNextLoginToTheRealm() {
        assertThat(client(check, "shopper", "secret")).isPresent();
        assertThat(client(check, "shopper", "wrong")).isEmpty();
        realm.failWith(() -> new RealmUnavailableException("asked again"));

        assertThatThrownBy(() -> client(check, "shopper", "secret")).hasMessageContaining("asked again");
    }

    static Stream<Supplier<Exception>> faults() {
        return Stream.of(
                () -> new RealmUnavailableException("LDAP is away"), () -> new IllegalStateException("LDAP is away"));
    }

    /** The difference matters, because a bean that gets a wrong-password error never retries. */
    @ParameterizedTest
    @MethodSource("faults")
    void unavailableRealmIsNotReportedAsAWrongPassword(Supplier<Exception> fault) {
        realm.failWith(fault);
        Credentials credentials = new Credentials();
        credentials.setAccountCheck(check);

        assertThatThrownBy(() -> credentials.login("shopper", "secret", "default"))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.VPN_STARTING))
                .hasMessageContaining("'shopper'")
                .hasMessageContaining("LDAP is away")
                .hasMessageNotContaining("secret");

        realm.failWith(() -> null);
        assertThat(credentials.login("shopper", "secret", "default").identity().username())
                .isEqualTo("shopper");
    }

    @Test
    void checkDoesNotChangeTheCallersIdentity() throws Exception {
        assertThat(namesAroundLogins()).containsExactly("anonymous", "shopper", "", "anonymous");

        SecurityIdentity caller = domain.authenticate("guest", new PasswordGuessEvidence("secret".toCharArray()));
        assertThat(caller.runAsSupplier(this::namesAroundLogins)).containsExactly("guest", "shopper", "", "guest");
        assertThat(currentIdentity()).isEqualTo("anonymous");
    }

    /**
     * Returns four names: the current identity, the results of a valid and an invalid login, and the current identity
     * again.
     */
    private List<String> namesAroundLogins() {
        String before = currentIdentity();
        String accepted =
                client(check, "shopper", "secret").map(ClientIdentity::username).orElse("");
        String refused = Optional.of("shopper")
                .flatMap(name -> client(check, name, "wrong"))
                .map(ClientIdentity::username)
                .orElse("");
        return List.of(before, accepted, refused, currentIdentity());
    }

    private String currentIdentity() {
        return domain.getCurrentSecurityIdentity().getPrincipal() instanceof NamePrincipal name
                ? name.getName()
                : "anonymous";
    }

    private static Optional<ClientIdentity> client(AccountCheck check, String username, String password) {
        return check.find(username, password, "default")
                .filter(AccountCheck.Account::client)
                .map(AccountCheck.Account::identity);
    }
}
