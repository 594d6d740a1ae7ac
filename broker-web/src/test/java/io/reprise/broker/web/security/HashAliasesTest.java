package io.reprise.broker.web.security;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.password.interfaces.BCryptPassword;
import org.wildfly.security.password.interfaces.ClearPassword;
import org.wildfly.security.password.interfaces.SimpleDigestPassword;

class HashAliasesTest {
    private static final RealmAccount LOCKED = new RealmAccount(null, true);

    private final Map<String, RealmAccount> accounts =
            new HashMap<>(Map.of("till", salted(1), "desk", salted(1), "ann", salted(2)));
    private final HashAliases aliases = new HashAliases(this::read, () -> Set.of("till"), InstantSource.system());

    @Test
    void nameThatWasNeverSeenUnlockedRestrictsEveryoneUntilItIs() throws Exception {
        accounts.put("till", LOCKED);
        assertThat(aliases.of("desk")).containsExactly("till");
        assertThat(aliases.of("ann")).containsExactly("till");

        accounts.put("till", salted(1));
        assertThat(aliases.of("ann")).isEmpty();
    }

    @Test
    void outageKeepsKnownAliasesAndRefusesANewName() throws Exception {
        aliases.of("desk");

        accounts.clear();

        assertThat(aliases.of("desk")).containsExactly("till");
        assertThatThrownBy(() -> aliases.of("ann")).isInstanceOf(RealmUnavailableException.class);
    }

    @Test
    void unsaltedPasswordIdentifiesNobody() {
        assertThat(RealmAccount.isSalted(ClearPassword.createRaw("clear", new char[1])))
                .isFalse();
        assertThat(RealmAccount.isSalted(SimpleDigestPassword.createRaw("simple-digest-md5", new byte[16])))
                .isFalse();
        assertThat(RealmAccount.isSalted(requireNonNull(salted(1).saltedHash())))
                .isTrue();
    }

    private RealmAccount read(String name) throws RealmUnavailableException {
        if (accounts.isEmpty()) {
            throw new RealmUnavailableException();
        }
        return requireNonNull(accounts.get(name));
    }

    private static RealmAccount salted(int salt) {
        return new RealmAccount(BCryptPassword.createRaw("bcrypt", new byte[23], new byte[] {(byte) salt}, 10), false);
    }
}
