package io.reprise.broker.engine.access;

import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.engine.object.ObjectReferences;
import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.AddressRange;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.ClientUsernameAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.access.SimilarNames;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One client's permissions in one VPN, computed from one version of the VPN's configuration objects. A user without a
 * client username in the VPN gets the ACL profile {@code default} and no permission override. Immutable, except for the
 * caches in its topic rules.
 *
 * @param known whether a closed VPN admits the client. A similar name or an alias is not enough
 * @param enabled whether the client username is enabled
 * @param mayConnect whether the client may connect from its address
 * @param overridesPermissions whether the client has owner rights on every endpoint
 */
record AccessRules(
        boolean known,
        boolean enabled,
        boolean mayConnect,
        boolean overridesPermissions,
        TopicRule publish,
        TopicRule subscribe) {
    /** SEMP's placeholder for the client's username, usable as a level of an ACL topic exception. */
    static final String USERNAME_VARIABLE = "$client-username";

    /** The rules for an administrator. */
    static final AccessRules UNRESTRICTED =
            new AccessRules(true, true, true, true, new TopicRule(true, List.of()), new TopicRule(true, List.of()));

    /** A client without a client username of its own gets only what the profile {@code default} and all that may stand for it allow. */
    static AccessRules of(ObjectDirectory objects, ClientIdentity client) {
        AccessRules rules = ofSpelling(objects, client);
        if ((client.inexactName() || !client.aliases().isEmpty())
                && objects.find(ObjectName.of(ObjectKind.CLIENT_USERNAME, client.username())) == null) {
            List<String> candidates = client.names().stream()
                    .flatMap(name -> objects.usernamesSimilarTo(name).stream())
                    .filter(SimilarNames.of(client))
                    .distinct()
                    .toList();
            for (String similar : candidates) {
                rules = rules.and(ofSpelling(objects, new ClientIdentity(similar, client.address(), false)));
            }
        }
        return rules;
    }

    private AccessRules and(AccessRules other) {
        return new AccessRules(
                known,
                enabled && other.enabled,
                mayConnect && other.mayConnect,
                overridesPermissions && other.overridesPermissions,
                publish.and(other.publish),
                subscribe.and(other.subscribe));
    }

    private static AccessRules ofSpelling(ObjectDirectory objects, ClientIdentity client) {
        AttributeValues user = userSettings(objects, client.username());
        String profile = user.get(ClientUsernameAttributes.ACL_PROFILE);
        AttributeValues profileSettings = settingsOf(objects, ObjectName.of(ObjectKind.ACL_PROFILE, profile));
        return new AccessRules(
                isKnown(objects, client),
                user.get(ClientUsernameAttributes.ENABLED),
                mayConnect(
                        profileSettings, objects.list(ObjectKind.CLIENT_CONNECT_EXCEPTION, profile), client.address()),
                user.get(ClientUsernameAttributes.PERMISSION_OVERRIDE),
                topicRule(
                        profileSettings.get(AclProfileAttributes.PUBLISH),
                        objects.list(ObjectKind.PUBLISH_TOPIC_EXCEPTION, profile),
                        client),
                topicRule(
                        profileSettings.get(AclProfileAttributes.SUBSCRIBE),
                        objects.list(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, profile),
                        client));
    }

    private static boolean isKnown(ObjectDirectory objects, ClientIdentity client) {
        if (client.username().equals(ClientIdentity.DEFAULT_USERNAME)) {
            return !client.anonymousDefault();
        }
        return client.vpnRole() || objects.find(ObjectName.of(ObjectKind.CLIENT_USERNAME, client.username())) != null;
    }

    private static AttributeValues userSettings(ObjectDirectory objects, String username) {
        ObjectView existing = objects.find(ObjectName.of(ObjectKind.CLIENT_USERNAME, username));
        if (existing != null) {
            return existing.values();
        }
        if (username.equals(ClientIdentity.DEFAULT_USERNAME)) {
            return settingsOf(objects, ObjectName.of(ObjectKind.CLIENT_USERNAME, username));
        }
        return ObjectKind.CLIENT_USERNAME.attributes().defaults().with(ClientUsernameAttributes.ENABLED, true);
    }

    /** Returns an object's settings, or else a built-in object's initial settings, or else the defaults. */
    private static AttributeValues settingsOf(ObjectDirectory objects, ObjectName name) {
        @Nullable ObjectView existing = objects.find(name);
        return existing != null
                ? existing.values()
                : ObjectReferences.builtInObjects(0).stream()
                        .filter(object -> object.name().equals(name))
                        .findFirst()
                        .map(ObjectView::values)
                        .orElseGet(() -> name.kind().attributes().defaults());
    }

    private static boolean mayConnect(
            AttributeValues profileSettings, Collection<ObjectView> exceptions, String address) {
        boolean allowed = profileSettings.get(AclProfileAttributes.CONNECT) == DefaultAction.ALLOW;
        return allowed
                != exceptions.stream()
                        .anyMatch(exception ->
                                AddressRange.of(exception.name().name()).contains(address));
    }

    private static TopicRule topicRule(DefaultAction action, Collection<ObjectView> exceptions, ClientIdentity client) {
        // Another spelling must not get around an exception that denies.
        List<String> spellings = action == DefaultAction.ALLOW
                ? client.names().stream()
                        .flatMap(name ->
                                client.inexactName() ? Stream.of(name, SimilarNames.key(name)) : Stream.of(name))
                        .toList()
                : List.of(client.username());
        List<TopicFilter> filters = exceptions.stream()
                .flatMap(exception -> spellings.stream()
                        .distinct()
                        .map(name -> exceptionFilter(exception.name().name(), name)))
                .filter(Objects::nonNull)
                .toList();
        return new TopicRule(action == DefaultAction.ALLOW, filters);
    }

    /**
     * Builds the filter of an ACL topic exception, substituting the username. Returns null if the filter can match no
     * topic, because the username is not a single literal level or the result is too long.
     */
    private static @Nullable TopicFilter exceptionFilter(String text, String username) {
        String[] levels = text.split("/", -1);
        for (int level = 0; level < levels.length; level++) {
            if (levels[level].equals(USERNAME_VARIABLE)) {
                if (!isLiteral(username, level)) {
                    return null;
                }
                levels[level] = username;
            }
        }
        try {
            return TopicFilter.ofDirectSubscriber(String.join("/", levels));
        } catch (BrokerException invalidFilter) {
            return null;
        }
    }

    /** Returns whether the username can be a literal topic level. A reserved first level is refused, because it would address queues. */
    private static boolean isLiteral(String username, int level) {
        return !username.isEmpty()
                && username.chars().noneMatch(c -> c == '/' || c == '*' || c == '>' || c == 0)
                && !(level == 0 && username.startsWith(TopicName.RESERVED_PREFIX));
    }
}
