package io.reprise.broker.web.security;

import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.ClientUsernameAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.web.broker.ObjectPages;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.wildfly.security.auth.server.RealmUnavailableException;

/** Names the open VPNs in which a user could get around a client username's rules by logging in under another name. */
record AliasAlarm(BrokerSpi broker, RealmUsers users, InstantSource clock, Set<String> examinedVpns) {
    private static final System.Logger LOG = SafeLogger.of(AliasAlarm.class);
    private static final int EXAMINED_USERS = 10;
    private static final AlarmCode CODE = AlarmCode.ALIASES_UNRESTRICTED;
    private static final String DEFAULT = ClientIdentity.DEFAULT_USERNAME;

    AliasAlarm(BrokerSpi broker, RealmUsers users, InstantSource clock) {
        this(broker, users, clock, new HashSet<>());
    }

    void runOnce() {
        List<String> vpns = broker.vpnNames();
        examinedVpns.retainAll(vpns);
        vpns.stream().filter(vpn -> !examinedVpns.contains(vpn)).forEach(this::examineUsers);
        users.userWithHiddenAliases().ifPresent(user -> {
            Alarms alarms = broker.shared(Alarms.class, Alarms::new);
            vpns.forEach(vpn -> check(vpn, user, alarms));
            alarms.list().stream()
                    .map(AlarmView::vpnName)
                    .filter(vpn -> !vpns.contains(vpn))
                    .forEach(deleted -> alarms.clear(CODE, deleted, "", clock.instant()));
        });
    }

    /** Looks up a VPN's first restricted users once, so that the alarm is back after a restart before anybody logs in. */
    private void examineUsers(String vpn) {
        try {
            broker.requireStarted(vpn);
            List<String> names = restrictedUsernames(broker.administration(vpn))
                    .limit(EXAMINED_USERS)
                    .toList();
            // A realm that hangs is not asked again. Its users' logins raise the alarm too.
            examinedVpns.add(vpn);
            for (String name : names) {
                users.examine(name);
            }
        } catch (RealmUnavailableException | RuntimeException unavailable) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot look up the users of VPN '" + vpn + "'", unavailable);
        }
    }

    private void check(String vpn, String user, Alarms alarms) {
        try {
            broker.requireStarted(vpn);
            Optional<String> restricted =
                    restrictedUsernames(broker.administration(vpn)).findFirst();
            if (restricted.isEmpty()) {
                alarms.clear(CODE, vpn, "", clock.instant());
                return;
            }
            // The user may belong to another team.
            String detail = describe(restricted.get(), "the realm of user '" + user + "'");
            alarms.raise(CODE, vpn, "", detail, describe(restricted.get(), "a user's realm"), clock.instant());
        } catch (BrokerException down) {
            // It admits no clients now, and keeps its alarm.
        }
    }

    private static String describe(String username, String realm) {
        return "The VPN is open and restricts the client username '" + username + "', but " + realm
                + " supplies no reprise-username";
    }

    private static Stream<String> restrictedUsernames(AdministrationSpi vpn) {
        if (vpn.vpn().settings().closed() || refusesStrangers(vpn.objects())) {
            return Stream.empty();
        }
        return ObjectPages.stream(vpn.objects(), ObjectKind.CLIENT_USERNAME, "")
                .filter(user -> !user.values().get(ClientUsernameAttributes.ENABLED)
                        || !user.values()
                                .get(ClientUsernameAttributes.ACL_PROFILE)
                                .equals(DEFAULT))
                .map(user -> user.name().name())
                .filter(name -> !name.equals(DEFAULT));
    }

    private static boolean refusesStrangers(VpnObjects objects) {
        return objects.count(ObjectKind.CLIENT_CONNECT_EXCEPTION, DEFAULT) == 0
                && objects.find(ObjectName.of(ObjectKind.ACL_PROFILE, DEFAULT))
                        .filter(profile -> profile.values().get(AclProfileAttributes.CONNECT) == DefaultAction.DISALLOW)
                        .isPresent();
    }
}
