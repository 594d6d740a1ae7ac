package io.reprise.broker.ra.wire;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Sha256;
import io.reprise.broker.model.spi.access.SimilarNames;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Keeps one client's wrong passwords from locking out all clients that share its user. WildFly locks a user out after ten
 * failures in a row, and forgets them after 30 minutes without one. Two rules keep a client below that: a refused
 * password is checked again only at growing intervals, and an address with six failures for a user is blocked for that
 * user. Thread-safe.
 */
final class LoginThrottle {
    /** The other three login threads may each add one failure, which makes nine. */
    private static final int MAX_ADDRESS_FAILURES = 6;

    /** The pause after each failure of one password. After the next failure it lasts for the whole block time. */
    private static final List<Duration> PAUSES =
            List.of(Duration.ZERO, Duration.ofSeconds(10), Duration.ofMinutes(1), Duration.ofMinutes(5));

    /** Beyond this, the records with the oldest failures are forgotten. */
    private static final int MAX_RECORDS = 20_000;

    private final Duration blockTime;
    private final InstantSource clock;
    private final String salt = UUID.randomUUID().toString();

    /** Keyed by a digest, so that a record has a fixed size and holds no password. Guarded by this. */
    private final Map<String, Failures> records = new LinkedHashMap<>();

    private record Failures(int count, Instant last) {}

    LoginThrottle(Duration blockTime, InstantSource clock) {
        this.blockTime = blockTime;
        this.clock = clock;
    }

    /** Returns the result of {@code realm}, or throws {@code UNAUTHORIZED} without calling it. */
    <T> T check(String user, String password, String address, Supplier<T> realm) {
        String passwordKey = digest("password", user, password);
        String addressKey = digest("address", SimilarNames.key(user), address);
        boolean counted = admit(user, passwordKey, addressKey);
        try {
            T identity = realm.get();
            succeeded(passwordKey, addressKey);
            return identity;
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.UNAUTHORIZED) {
                add(passwordKey, counted ? 0 : 1);
                add(addressKey, 1);
            } else if (counted) {
                add(passwordKey, -1);
            }
            throw e;
        }
    }

    /**
     * Returns whether the password was refused before. It is then counted in advance, so that of all the clients that
     * repeat it, one at a time reaches the realm.
     */
    private synchronized boolean admit(String user, String passwordKey, String addressKey) {
        Failures ofAddress = failures(addressKey);
        if (ofAddress.count() >= MAX_ADDRESS_FAILURES) {
            requirePassed(ofAddress, blockTime, "Too many failed logins as '" + user + "' from this address");
        }
        Failures ofPassword = failures(passwordKey);
        if (ofPassword.count() == 0) {
            return false;
        }
        Duration pause = ofPassword.count() > PAUSES.size() ? blockTime : PAUSES.get(ofPassword.count() - 1);
        requirePassed(ofPassword, pause, "This password of '" + user + "' was refused before");
        add(passwordKey, 1);
        return true;
    }

    private void requirePassed(Failures failures, Duration pause, String cause) {
        Instant end = failures.last().plus(pause.compareTo(blockTime) < 0 ? pause : blockTime);
        if (!pause.isZero() && clock.instant().isBefore(end)) {
            throw new BrokerException(ErrorCode.UNAUTHORIZED, cause + "; the next check is at " + end);
        }
    }

    private synchronized void succeeded(String passwordKey, String addressKey) {
        records.remove(passwordKey);
        records.remove(addressKey);
    }

    private synchronized void add(String key, int count) {
        Failures updated = new Failures(Math.max(0, failures(key).count() + count), clock.instant());
        records.remove(key);
        records.put(key, updated);
        if (records.size() > MAX_RECORDS) {
            records.remove(records.keySet().iterator().next());
        }
    }

    private Failures failures(String key) {
        Failures known = records.get(key);
        return known != null && clock.instant().isBefore(known.last().plus(blockTime))
                ? known
                : new Failures(0, Instant.EPOCH);
    }

    private String digest(String kind, String user, String value) {
        return Sha256.hex(salt + kind + user.length() + ":" + user + value, 16);
    }
}
