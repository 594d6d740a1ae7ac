package io.reprise.broker.engine.object;

import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.ClientUsernameAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.settings.FirstVersion;
import java.util.List;
import java.util.Set;

/** Enforces referential integrity among a VPN's configuration objects. Stateless. */
public final class ObjectReferences {
    /** The built-in objects of every VPN. They apply to applications in the server that have no credentials. */
    private static final Set<ObjectName> BUILT_IN = Set.of(
            ObjectName.of(ObjectKind.ACL_PROFILE, ClientIdentity.DEFAULT_USERNAME),
            ObjectName.of(ObjectKind.CLIENT_USERNAME, ClientIdentity.DEFAULT_USERNAME));

    private ObjectReferences() {}

    /** Returns the built-in objects with their initial settings, which allow all publishing and consuming. */
    public static List<ObjectView> builtInObjects(long createdMillis) {
        AttributeValues allowAll = ObjectKind.ACL_PROFILE
                .attributes()
                .defaults()
                .with(AclProfileAttributes.CONNECT, DefaultAction.ALLOW)
                .with(AclProfileAttributes.PUBLISH, DefaultAction.ALLOW)
                .with(AclProfileAttributes.SUBSCRIBE, DefaultAction.ALLOW);
        AttributeValues defaultUser = ObjectKind.CLIENT_USERNAME
                .attributes()
                .defaults()
                .with(ClientUsernameAttributes.ENABLED, true)
                .with(ClientUsernameAttributes.PERMISSION_OVERRIDE, true);
        return List.of(
                new ObjectView(
                        ObjectName.of(ObjectKind.ACL_PROFILE, ClientIdentity.DEFAULT_USERNAME),
                        allowAll,
                        FirstVersion.next(),
                        createdMillis),
                new ObjectView(
                        ObjectName.of(ObjectKind.CLIENT_USERNAME, ClientIdentity.DEFAULT_USERNAME),
                        defaultUser,
                        FirstVersion.next(),
                        createdMillis));
    }

    public static boolean isBuiltIn(ObjectName name) {
        return BUILT_IN.contains(name);
    }

    /** Throws if a new or changed object refers to an object that does not exist. */
    public static void requireReferencesExist(ObjectLookup objects, ObjectName name, AttributeValues values) {
        if (name.kind() == ObjectKind.CLIENT_USERNAME) {
            String profile = values.get(ClientUsernameAttributes.ACL_PROFILE);
            if (objects.find(ObjectName.of(ObjectKind.ACL_PROFILE, profile)) == null) {
                throw BrokerException.refused(
                        ErrorCode.NOT_ALLOWED,
                        ClientUsernameAttributes.ACL_PROFILE + " of " + name.label(),
                        "'" + profile + "', which does not exist",
                        "an ACL profile of the VPN");
            }
        }
    }

    /** Throws if the object is built in, or if another object refers to it. */
    public static void requireDeletable(ObjectLookup objects, ObjectName name) {
        if (BUILT_IN.contains(name)) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED, "deleting " + name.label(), "it is built in", "changing it");
        }
        if (name.kind() == ObjectKind.ACL_PROFILE) {
            objects.list(ObjectKind.CLIENT_USERNAME, "").stream()
                    .filter(user -> user.values()
                            .get(ClientUsernameAttributes.ACL_PROFILE)
                            .equals(name.name()))
                    .findFirst()
                    .ifPresent(user -> {
                        throw BrokerException.refused(
                                ErrorCode.NOT_ALLOWED,
                                "deleting " + name.label(),
                                user.name().label() + " refers to it",
                                "deletion after the reference is changed");
                    });
        }
    }
}
