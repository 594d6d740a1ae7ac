package io.reprise.broker.model.definition;

import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.settings.AttributeValues;

/** A configuration object of a VPN, such as an ACL profile, in a definitions document. */
public record ObjectDefinition(ObjectName name, AttributeValues values) {}
