package io.reprise.broker.engine.configuration;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import java.util.Map;

/** Declares the properties of an upgrade. */
public final class UpgradeKeys {

    static final AttributeList ALL = new AttributeList("broker");

    private static final Attribute<Boolean> HOLD = ALL.declare(
            "reprise.upgrade.hold",
            new AttributeType.Flag(),
            "",
            false,
            "Keeps the previous release's format level until `reprise upgrade finalize`, so that you can go back (docs/upgrading.md). A cluster does so without this setting. It does not apply to an upgrade from 1.x.");

    private UpgradeKeys() {}

    /** Reads the {@code reprise.upgrade.*} properties, or throws an exception that names all problems. */
    public static boolean holdsLevel(Map<?, ?> properties) {
        return ALL.readProperties("reprise.upgrade.", properties).get(HOLD);
    }
}
