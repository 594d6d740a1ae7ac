package io.reprise.broker.model.access;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.SempDefaults;

/** Declares the settings of a client username. {@code docs/reference/settings.md} is generated from this class. */
public final class ClientUsernameAttributes {
    public static final AttributeList ALL = SempDefaults.listFor("client username");

    public static final Attribute<String> ACL_PROFILE = ALL.declare(
            "aclProfileName",
            new AttributeType.Text(32),
            "",
            ClientIdentity.DEFAULT_USERNAME,
            "The ACL profile that applies to the user.");
    public static final Attribute<Boolean> ENABLED =
            ALL.declare("enabled", new AttributeType.Flag(), "", false, "Whether the user may use the VPN.");
    public static final Attribute<Boolean> PERMISSION_OVERRIDE = ALL.declare(
            "guaranteedEndpointPermissionOverrideEnabled",
            new AttributeType.Flag(),
            "",
            false,
            "Whether the user has owner rights on every endpoint.");

    private ClientUsernameAttributes() {}
}
