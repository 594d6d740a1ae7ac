package io.reprise.broker.model.push;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.SempDefaults;

/** Declares the settings of a REST delivery point. {@code docs/reference/settings.md} is generated from this class. */
public final class RestDeliveryPointAttributes {
    public static final AttributeList ALL = SempDefaults.listFor("REST delivery point");

    public static final Attribute<Boolean> ENABLED = ALL.declare(
            "enabled",
            new AttributeType.Flag(),
            "",
            false,
            "Whether the delivery point posts messages. Requests in progress finish when it is disabled.");
    public static final Attribute<Boolean> PAUSED = ALL.declare(
            "paused",
            new AttributeType.Flag(),
            "",
            false,
            "Stops posting although the delivery point is enabled. Operators set it with the actions `pause` and `resume`.");
    public static final Attribute<String> SERVICE = ALL.declare(
            "service", new AttributeType.Text(50), "", "", "Name of the target service, for information only.");
    public static final Attribute<String> VENDOR = ALL.declare(
            "vendor", new AttributeType.Text(50), "", "", "Vendor of the target service, for information only.");

    private RestDeliveryPointAttributes() {}
}
