package io.reprise.broker.web.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.reprise.broker.model.message.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the passwords that a directory or database has just accepted, as salted digests, because HTTP sends one with every request.
 * Users in the server's own files are cheap to check, and are checked every time. Thread-safe; never blocks.
 */
final class RecentLogins {
    private static final int MAX_LOGINS = 10_000;

    private final String salt = UUID.randomUUID().toString();
    private final Cache<String, Login> byDigest = Caffeine.newBuilder()
            .maximumSize(MAX_LOGINS)
            .executor(Runnable::run)
            .build();
    private final Cache<String, Instant> refusalsByName = Caffeine.newBuilder()
            .maximumSize(MAX_LOGINS)
            .executor(Runnable::run)
            .build();
    private final Duration lifetime;
    private final InstantSource clock;
    private volatile boolean hasExternalUsers;

    private record Login(User user, boolean local, Instant time) {}

    RecentLogins(Duration lifetime, InstantSource clock) {
        this.lifetime = lifetime;
        this.clock = clock;
    }

    Attempt withPassword(String username, String password) {
        return new Attempt(() -> username, "user " + username.length() + " " + username + password);
    }

    /** The address is part of the key, because Elytron can derive roles from it. */
    Attempt withHeader(String authorization, String address) {
        return new Attempt(
                () -> BasicCredentials.in(authorization).username(), "address " + address + " " + authorization);
    }

    boolean hasExternalUsers() {
        return hasExternalUsers;
    }

    /** One login. Used by one thread at a time. */
    final class Attempt {
        private final Supplier<String> username;
        private final String digest;
        private @Nullable User user;

        private Attempt(Supplier<String> username, String credentials) {
            this.username = username;
            digest = Sha256.hex(salt + credentials, Sha256.BYTES);
        }

        /** Once it has returned a user, it keeps doing so. */
        Optional<User> cachedUser() {
            Login login = byDigest.getIfPresent(digest);
            if (login != null && !login.local() && !wasRefusedSince(login.time())) {
                Duration age = Duration.between(login.time(), clock.instant());
                if (!age.isNegative() && age.compareTo(lifetime) < 0) {
                    user = login.user();
                }
            }
            return Optional.ofNullable(user);
        }

        private boolean wasRefusedSince(Instant time) {
            Instant refusal = refusalsByName.getIfPresent(nameDigest());
            return refusal != null && !refusal.isBefore(time);
        }

        /** Sends the user's next login to the realm, because only a success there resets WildFly's count towards a lock-out. */
        void refused() {
            refusalsByName.put(nameDigest(), clock.instant());
        }

        private String nameDigest() {
            return Sha256.hex(salt + username.get(), Sha256.BYTES);
        }

        boolean wasLocal() {
            Login login = byDigest.getIfPresent(digest);
            return login != null && login.local();
        }

        void accepted(User checked, boolean local) {
            if (!local) {
                hasExternalUsers = true;
            }
            if (!local || !wasLocal()) {
                byDigest.put(digest, new Login(checked, local, clock.instant()));
            }
        }
    }
}
