package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.password.interfaces.BCryptPassword;
import org.wildfly.security.password.interfaces.ClearPassword;
import org.wildfly.security.password.interfaces.SimpleDigestPassword;

class PasswordAliasesTest {
    private static final String ADDRESS = "desk@example.com";

    /** Makes a name that may equal any other. */
    private static final String INVISIBLE = Character.toString(0x200b);

    private final Map<String, RealmAccount> accounts = new HashMap<>(
            Map.of("till", salted(1), ADDRESS, salted(1), "ann", salted(2), "ann@example.com", salted(2)));
    private Set<String> configured = Set.of("till");
    private Instant now = Instant.EPOCH;
    private int lookups;
    private Runnable afterLookup = () -> {};
    private final PasswordAliases aliases = new PasswordAliases(this::read, () -> configured, () -> now);

    @ParameterizedTest
    @CsvSource({
        "till, tiłł, true",
        "till, Ŧi ll, true",
        "straße, strasse, true",
        "müller, myller, true",
        "till, tillـ, true",
        "till, till2, false",
        "dev1, dev2, false",
        "касса1, касса11, false",
        "søren, max, false",
        "øa, ob, false",
        "pos2, pos１, false",
        "李明, device7, false",
        "till, tillﹳ, true"
    })
    void anEqualPasswordJoinsOnlyNamesThatACollationMayEquate(String username, String login, boolean joined)
            throws Exception {
        configured = Set.of(username);
        accounts.putAll(Map.of(username, clear("secret"), login, clear("secret")));

        assertThat(of(login)).hasSize(joined ? 1 : 0);
    }

    @Test
    void anUnsaltedPasswordJoinsNoAddressAndNothingInAnExactRealm() throws Exception {
        RealmAccount digest = RealmAccount.of(SimpleDigestPassword.createRaw("simple-digest-md5", new byte[16]));
        accounts.putAll(Map.of("till", digest, ADDRESS, digest, "tiłł", digest));

        assertThat(of(ADDRESS)).isEmpty();
        assertThat(aliases.of("tiłł", false)).isEmpty();
    }

    @Test
    void anAddressCountsInEverySpellingOfItsAtSign() throws Exception {
        accounts.put("desk＠example.com", salted(1));

        assertThat(of("desk＠example.com")).containsExactly("till");
    }

    @Test
    void passwordsWithTheSameHashCodeDiffer() throws Exception {
        accounts.putAll(Map.of("till", clear("Aa"), "tiłł", clear("BB")));

        assertThat(of("tiłł")).isEmpty();
    }

    @Test
    void aFleetWithOneHashStaysApartAndCostsOneLookupForEachDevice() throws Exception {
        configured = add(1_000, n -> "device" + n, n -> salted(7));

        for (String device : configured) {
            assertThat(of(device)).isEmpty();
            assertThat(of(device)).isEmpty();
        }

        assertThat(lookups).isEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loginsByAddressShareTheirLookupsOfClientUsernames(boolean haveOne) throws Exception {
        configured = add(1_000, n -> "user" + n, PasswordAliasesTest::salted);

        for (String address : add(1_000, n -> n + "@example.com", n -> salted(haveOne ? n : 1_000 + n))) {
            assertThat(of(address)).hasSize(haveOne ? 1 : 0);
        }

        assertThat(lookups).isEqualTo(3_000);
    }

    @Test
    void aNewPasswordFreesNoKnownAliasAlthoughLookupsAreShared() throws Exception {
        configured = add(20, n -> "user" + n, PasswordAliasesTest::salted);
        of(ADDRESS);
        now = now.plus(PasswordAliases.LIFETIME);
        of("ann@example.com");

        accounts.putAll(Map.of("user1", salted(99), ADDRESS, salted(99)));

        assertThat(of(ADDRESS)).containsExactly("user1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ťiłł1ـ", ADDRESS})
    void aNewPasswordFreesNoNewName(String login) throws Exception {
        configured = add(20, n -> "till" + n, PasswordAliasesTest::salted);
        of("ann@example.com");

        accounts.putAll(Map.of("till1", salted(99), login, salted(99)));

        assertThat(of(login)).containsExactly("till1");
    }

    @Test
    void takingAnotherUsersPasswordFreesNoSpelling() throws Exception {
        configured = add(20, n -> "till" + n, n -> clear("secret" + n));
        of("ann@example.com");

        accounts.putAll(Map.of("till1", clear("secret2"), "ťiłł1ـ", clear("secret2")));

        assertThat(of("ťiłł1ـ")).contains("till1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"till ", "tIlL"})
    void aLockedNameIsReadInAnotherSpelling(String accepted) throws Exception {
        of("till");

        accounts.putAll(
                Map.of("till", RealmAccount.LOCKED_OUT, accepted, salted(99), "tiłł", salted(99), "tøll", salted(3)));

        assertThat(of("tiłł")).containsExactly("till");
        assertThat(of("tøll")).isEmpty();
    }

    @Test
    void aLockedNameWithoutAsciiLettersIsReadWithAnInvisibleCharacter() throws Exception {
        configured = Set.of("李明");
        accounts.putAll(Map.of(
                "李明", RealmAccount.LOCKED_OUT, "李明" + INVISIBLE, salted(3), "李明ـ", salted(3), "ольга", salted(4)));

        assertThat(of("李明ـ")).containsExactly("李明");
        assertThat(of("ольга")).isEmpty();
    }

    @Test
    void aLockedNameThatHasNoOtherSpellingRestrictsNoOtherName() throws Exception {
        configured = Set.of("иван", "till");
        accounts.putAll(Map.of(
                "иван",
                RealmAccount.LOCKED_OUT,
                "till",
                RealmAccount.LOCKED_OUT,
                "ольга",
                salted(4),
                "Till",
                salted(5)));

        assertThat(of("ольга")).isEmpty();
        assertThat(aliases.of("Till", false)).isEmpty();
    }

    @Test
    void lockingItsOtherSpellingsTooRestrictsOnlyNewLogins() throws Exception {
        accounts.put("tøll", salted(3));
        of("tøll");

        accounts.putAll(Map.of("till", RealmAccount.LOCKED_OUT, "till ", RealmAccount.LOCKED_OUT, "tiłł", salted(99)));
        now = now.plus(PasswordAliases.LIFETIME);

        assertThat(of("tiłł")).containsExactly("till");
        assertThat(of("tøll")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aŋn", "ann@example.com"})
    void aNewPasswordKeepsTheLimitsOfAnEarlierLogin(String login) throws Exception {
        of("ann");

        accounts.putAll(Map.of("ann", salted(99), login, salted(99)));

        assertThat(of(login)).containsExactly("ann");
    }

    @Test
    void amongManyClientUsernamesANewPasswordFreesNoSpellingAndAnAddressOnlyBriefly() throws Exception {
        configured = add(200, n -> "till" + n, PasswordAliasesTest::salted);
        of("ann@example.com");

        accounts.putAll(Map.of("till1", salted(998), ADDRESS, salted(998)));
        of(ADDRESS);
        accounts.putAll(Map.of("till3", salted(999), "ťiłł3ـ", salted(999)));

        assertThat(of("ťiłł3ـ")).containsExactly("till3");
        now = now.plus(PasswordAliases.SHORT_LIFETIME);
        assertThat(of(ADDRESS)).containsExactly("till1");
    }

    @Test
    void aNewPasswordDuringTheSearchRefusesThatLogin() throws Exception {
        accounts.put("tiłł", salted(1));
        afterLookup = () -> accounts.putAll(Map.of("till", salted(99), "tiłł", salted(99)));

        assertThatThrownBy(() -> of("tiłł")).hasMessageContaining("password has just changed");
        assertThat(of("tiłł")).containsExactly("till");
    }

    @Test
    void aSessionCannotHideItsPasswordByLockingItsName() throws Exception {
        of(ADDRESS);

        accounts.putAll(Map.of("till", salted(99), "tiłł", RealmAccount.LOCKED_OUT, ADDRESS, RealmAccount.LOCKED_OUT));
        now = now.plus(PasswordAliases.LIFETIME);

        assertThat(of(ADDRESS)).containsExactly("till");
        assertThatThrownBy(() -> of("tiłł")).hasMessageContaining("locked out");
    }

    @Test
    void aSpellingOfOneDeviceDoesNotPassItsRulesToAnother() throws Exception {
        String spelling = INVISIBLE + "pos1" + INVISIBLE;
        configured = Set.of("pos1");
        accounts.putAll(Map.of("pos1", salted(7), "pos2", salted(7), spelling, salted(7)));

        assertThat(of(spelling)).containsExactly("pos1");
        assertThat(of("pos2")).isEmpty();
        assertThat(of("pos1")).containsExactly(spelling);
    }

    @Test
    void aSpellingOfTooManyClientUsernamesIsRefused() {
        configured = add(PasswordAliases.MAX_ALIASES + 1, n -> "device" + n, n -> salted(7));
        accounts.put("đevice7" + INVISIBLE, salted(7));

        assertThatThrownBy(() -> of("đevice7" + INVISIBLE)).hasMessageContaining("more than 100 client usernames");
    }

    @Test
    void clientUsernamesInAnotherScriptShareTheirLookups() throws Exception {
        configured = add(1_000, n -> "李" + (char) (0x4e00 + n), PasswordAliasesTest::salted);

        for (String user : configured) {
            assertThat(of(user)).isEmpty();
        }

        assertThat(lookups).isLessThanOrEqualTo(4_000);
    }

    @Test
    void aNewLoginOrClientUsernameCountsAtOnce() throws Exception {
        configured = Set.of();
        assertThat(of("ann")).isEmpty();
        assertThat(of("ann@example.com")).containsExactly("ann");
        assertThat(of("ann")).containsExactly("ann@example.com");
        assertThat(of(ADDRESS)).isEmpty();

        configured = Set.of("till");

        assertThat(of(ADDRESS)).containsExactly("till");
    }

    @Test
    void manySpellingsDoNotDisplaceTheClientUsername() throws Exception {
        for (String spelling :
                add(2 * PasswordAliases.MAX_ALIASES, n -> "till" + (char) (0x4e00 + n), n -> salted(1))) {
            of(spelling);
        }

        assertThat(of(ADDRESS)).hasSize(PasswordAliases.MAX_ALIASES).startsWith("till");
    }

    @Test
    void theLimitOfLoginsForgetsThemButNoClientUsername() throws Exception {
        of("ann");
        for (String login : add(PasswordAliases.MAX_LOGINS, n -> "user" + n, n -> RealmAccount.UNKNOWN)) {
            of(login);
        }

        assertThat(of("ann@example.com")).isEmpty();
        assertThat(of(ADDRESS)).containsExactly("till");
    }

    @Test
    void nameThatWasNeverSeenUnlockedRestrictsItsCandidatesUntilItIs() throws Exception {
        accounts.putAll(Map.of("till", RealmAccount.LOCKED_OUT, "bob", salted(3)));
        assertThat(of("ann@example.com")).containsExactly("till");
        assertThat(of("bob")).isEmpty();

        accounts.put("till", salted(1));
        now = now.plus(PasswordAliases.SHORT_LIFETIME);
        assertThat(of("ann@example.com")).isEmpty();
    }

    @Test
    void outageKeepsKnownAliasesAndRefusesANewName() throws Exception {
        of(ADDRESS);

        accounts.clear();
        now = now.plus(PasswordAliases.LIFETIME);

        assertThat(of(ADDRESS)).containsExactly("till");
        assertThatThrownBy(() -> of("ann")).isInstanceOf(RealmUnavailableException.class);
    }

    private List<String> of(String name) throws RealmUnavailableException {
        return aliases.of(name, true);
    }

    private Set<String> add(int count, IntFunction<String> name, IntFunction<RealmAccount> account) {
        IntStream.range(0, count).forEach(n -> accounts.put(name.apply(n), account.apply(n)));
        return IntStream.range(0, count).mapToObj(name).collect(Collectors.toSet());
    }

    private RealmAccount read(String name) throws RealmUnavailableException {
        lookups++;
        if (accounts.isEmpty()) {
            throw new RealmUnavailableException();
        }
        RealmAccount account = accounts.getOrDefault(name, RealmAccount.UNKNOWN);
        afterLookup.run();
        return account;
    }

    private static RealmAccount clear(String password) {
        return RealmAccount.of(ClearPassword.createRaw("clear", password.toCharArray()));
    }

    private static RealmAccount salted(int salt) {
        return RealmAccount.of(
                BCryptPassword.createRaw("bcrypt", new byte[23], new byte[] {(byte) salt, (byte) (salt >> 8)}, 10));
    }
}
