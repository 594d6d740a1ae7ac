package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.LoginWatch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.wildfly.security.auth.server.RealmUnavailableException;

/**
 * Checks the logins that connections, beans and console sessions hold, and tells these when a user is gone or has changed. All holders of a
 * login share one check, and only one check runs at a time. A login that cannot be checked stays as it is. The table has at most one entry
 * for each holder. Thread-safe; only {@link #runOnce} blocks.
 */
final class HeldLogins {
    /** The pause between two runs. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    static final int MAX_CHECKS_PER_RUN = 500;

    private final Realm realm;
    private final Duration interval;
    private final InstantSource clock;
    private final LoginFailures failures;

    /** The entry that has waited longest for a check comes first. */
    private final Map<PasswordLogin, Entry> entries = new LinkedHashMap<>();

    interface Realm {
        /**
         * Looks the login's user up. Blocks.
         *
         * @param dispensable the realms without which the user was found before. An outage of another one must not look like a change
         */
        Answer check(PasswordLogin login, Set<String> dispensable) throws RealmUnavailableException;
    }

    /**
     * @param user empty if the login would be refused
     * @param skipped see {@link SkippedRealms}
     */
    record Answer(Optional<User> user, Set<String> skipped) {}

    interface Holder {
        /** Is told of a changed user, or of none. Returns whether it goes on as that user. Must not block. */
        boolean follow(Optional<User> current);
    }

    private static final class Entry {
        final Set<Hold> holds = new HashSet<>();

        /** A new login is checked at once, because it may have come from {@link RecentLogins}. */
        Instant checked = Instant.MIN;

        /** The realms without which this login was last confirmed. Used only by {@link #runOnce}. */
        final Set<String> dispensable = new HashSet<>();
    }

    private static final class Hold {
        final Holder holder;
        PasswordLogin login;

        Hold(Holder holder, PasswordLogin login) {
            this.holder = holder;
            this.login = login;
        }
    }

    /** @param maxAge the time within which a login is checked again */
    HeldLogins(Realm realm, Duration maxAge, InstantSource clock) {
        this.realm = realm;
        this.interval = maxAge.minus(PAUSE);
        this.clock = clock;
        this.failures = new LoginFailures(clock);
    }

    /** Checks a login until the result is run, or its holder does not follow a change. */
    synchronized Runnable hold(PasswordLogin login, Holder holder) {
        Hold hold = new Hold(holder, login);
        add(hold);
        return () -> release(hold);
    }

    /** Returns the watch for a connection to a VPN, which cannot change its rights while it is open. */
    LoginWatch watch(PasswordLogin login, String vpn) {
        return withdrawn -> hold(login, current -> {
            if (current.isPresent() && login.user().hasSameRights(current.get(), vpn)) {
                return true;
            }
            withdrawn.accept(new BrokerException(
                    ErrorCode.ACCESS_DENIED,
                    (current.isPresent() ? "The rights have changed for " : "The login has ended for ") + login));
            return false;
        });
    }

    private void add(Hold hold) {
        entries.computeIfAbsent(hold.login, first -> new Entry()).holds.add(hold);
    }

    /** Returns false if it was released before. */
    private synchronized boolean release(Hold hold) {
        Entry entry = entries.get(hold.login);
        if (entry == null || !entry.holds.remove(hold)) {
            return false;
        }
        if (entry.holds.isEmpty()) {
            entries.remove(hold.login);
        }
        return true;
    }

    void runOnce() {
        for (Map.Entry<PasswordLogin, Entry> due : takeDue()) {
            PasswordLogin login = due.getKey();
            Set<String> dispensable = due.getValue().dispensable;
            Answer answer;
            try {
                answer = realm.check(login, dispensable);
            } catch (RealmUnavailableException | RuntimeException unknown) {
                failures.log("Open logins continue unchecked, because the security realm says " + unknown);
                continue;
            }
            if (answer.user().equals(Optional.of(login.user()))) {
                dispensable.clear();
                dispensable.addAll(answer.skipped());
            } else {
                holdsOf(login).forEach(hold -> report(hold, answer.user()));
            }
        }
    }

    private synchronized List<Map.Entry<PasswordLogin, Entry>> takeDue() {
        Instant now = clock.instant();
        List<Map.Entry<PasswordLogin, Entry>> due = entries.entrySet().stream()
                // The second condition covers a clock that was set back.
                .filter(each -> !each.getValue().checked.isAfter(now.minus(interval))
                        || each.getValue().checked.isAfter(now))
                .limit(MAX_CHECKS_PER_RUN)
                .map(each -> Map.entry(each.getKey(), each.getValue()))
                .toList();
        for (Map.Entry<PasswordLogin, Entry> each : due) {
            each.getValue().checked = now;
            entries.remove(each.getKey());
            entries.put(each.getKey(), each.getValue());
        }
        return due;
    }

    private synchronized List<Hold> holdsOf(PasswordLogin login) {
        Entry entry = entries.get(login);
        return entry == null ? List.of() : new ArrayList<>(entry.holds);
    }

    /** If a holder throws, it and those after it are told again at the next check. */
    private void report(Hold hold, Optional<User> current) {
        boolean follows = hold.holder.follow(current);
        synchronized (this) {
            if (release(hold) && follows && current.isPresent()) {
                hold.login = new PasswordLogin(hold.login.username(), hold.login.password(), current.get());
                add(hold);
            }
        }
    }
}
