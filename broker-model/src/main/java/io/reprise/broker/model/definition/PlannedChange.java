package io.reprise.broker.model.definition;

import java.util.List;

/**
 * The change that an import makes to one object.
 *
 * @param vpn the name of the object's VPN
 * @param collection the path segment of the object's collection, e.g. {@code queues}
 * @param owner the name of the parent object; empty if the parent is the VPN
 * @param attributes the attributes that differ; those of a new object are taken from the document
 * @param messages the number of messages that are deleted with the object
 */
public record PlannedChange(
        String vpn,
        String collection,
        String owner,
        String name,
        PlannedAction action,
        List<AttributeChange> attributes,
        long messages) {}
