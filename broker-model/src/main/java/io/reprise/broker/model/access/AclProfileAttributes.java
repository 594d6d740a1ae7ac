package io.reprise.broker.model.access;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.SempDefaults;

/** Declares the settings of an ACL profile. {@code docs/reference/settings.md} is generated from this class. */
public final class AclProfileAttributes {
    public static final AttributeList ALL = SempDefaults.listFor("ACL profile");

    public static final Attribute<DefaultAction> CONNECT = action(
            "clientConnectDefaultAction",
            "Whether clients may connect. The opposite applies to clientConnectExceptions.");
    public static final Attribute<DefaultAction> PUBLISH = action(
            "publishTopicDefaultAction",
            "Whether clients may publish. The opposite applies to publishTopicExceptions.");
    public static final Attribute<DefaultAction> SUBSCRIBE = action(
            "subscribeTopicDefaultAction",
            "Whether clients may subscribe. The opposite applies to subscribeTopicExceptions.");

    private AclProfileAttributes() {}

    private static Attribute<DefaultAction> action(String name, String text) {
        return ALL.declare(
                name,
                new AttributeType.Choice<>(DefaultAction.class, DefaultAction::word),
                "",
                DefaultAction.DISALLOW,
                text);
    }
}
