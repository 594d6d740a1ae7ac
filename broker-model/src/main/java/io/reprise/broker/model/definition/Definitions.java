package io.reprise.broker.model.definition;

import java.util.List;

/** The configuration of one or more VPNs, sorted by name; see docs/definitions.md. */
public record Definitions(List<VpnDefinition> vpns) {
    /** The version of the document format. */
    public static final long VERSION = 2;

    /** The version of the releases 1.x. It differs only in the defaults that an export omits. */
    static final long FIRST_VERSION = 1;

    /** The maximum size of a document. */
    public static final int MAX_BYTES = 8 << 20;
}
