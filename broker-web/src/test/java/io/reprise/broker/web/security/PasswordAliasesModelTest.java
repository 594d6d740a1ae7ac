package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.wildfly.security.auth.server.RealmUnavailableException;

/** Changes passwords, locks names and fails lookups at random, between logins and once during each. */
class PasswordAliasesModelTest {
    private static final List<String> USERS = List.of("till0", "till1", "till2");
    private static final int LOGINS = 50_000;

    private final long seed = Seeds.seed();
    private final Random random = new Random(seed);
    private final int[] passwords = {0, 1, 2};
    private final Set<String> locked = new HashSet<>();
    private Instant now = Instant.EPOCH;
    private int lookupsUntilEvent;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyAdmittedSpellingHasItsClientUsernameAsAnAlias(boolean salted) {
        int admitted = 0;
        PasswordAliases aliases = start(salted);
        for (int step = 0; step < LOGINS; step++) {
            aliases = step % 20 == 0 ? start(salted) : aliases;
            change(salted);
            String login = anySpelling();
            lookupsUntilEvent = random.nextInt(12);
            try {
                assertThat(aliases.of(login, true))
                        .as("step %d with seed %d", step, seed)
                        .contains(USERS.get(userOf(login)));
                admitted++;
            } catch (RealmUnavailableException refused) {
                locked.remove(login);
            }
        }
        assertThat(admitted).isGreaterThan(LOGINS / 2);
    }

    private PasswordAliases start(boolean salted) {
        return new PasswordAliases(name -> read(name, salted), () -> Set.copyOf(USERS), () -> now);
    }

    private RealmAccount read(String name, boolean salted) throws RealmUnavailableException {
        if (lookupsUntilEvent-- == 0) {
            if (random.nextInt(3) == 0) {
                throw new RealmUnavailableException();
            }
            change(salted);
        }
        return locked.contains(name)
                ? RealmAccount.LOCKED_OUT
                : new RealmAccount(passwords[userOf(name)], salted, RealmAccount.LockOut.NONE);
    }

    /** Without a salt, a stored password can return, or be another user's. */
    private void change(boolean salted) {
        int user = random.nextInt(USERS.size());
        switch (random.nextInt(10)) {
            case 0 -> locked.add(USERS.get(user));
            case 1 -> locked.add(anySpelling());
            case 2 -> {
                locked.add(USERS.get(user));
                locked.addAll(Spelling.variants(USERS.get(user)));
            }
            case 3 -> locked.clear();
            case 4 -> now = now.plusSeconds(random.nextBoolean() ? 6 : 200);
            default -> passwords[user] = salted ? random.nextInt() : random.nextInt(2);
        }
    }

    /** Its text does not show whose it is. */
    private String anySpelling() {
        return "ťiłł" + random.nextInt(USERS.size()) + "ـ".repeat(1 + random.nextInt(3));
    }

    private static int userOf(String name) {
        return name.charAt("till".length()) - '0';
    }
}
