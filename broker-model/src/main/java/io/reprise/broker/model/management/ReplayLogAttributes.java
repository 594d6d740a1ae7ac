package io.reprise.broker.model.management;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;

/** Declares the settings of a replay log. {@code docs/reference/settings.md} is generated from this class. */
public final class ReplayLogAttributes {
    public static final AttributeList ALL = new AttributeList("replay log");

    public static final Attribute<Boolean> INGRESS_ENABLED = ALL.declare(
            "ingressEnabled",
            new AttributeType.Flag(),
            "",
            true,
            "Whether new messages are logged. Requires a quota, and does not affect delivery to endpoints.");
    public static final Attribute<Boolean> EGRESS_ENABLED = ALL.declare(
            "egressEnabled", new AttributeType.Flag(), "", true, "Whether replays are allowed. Requires a quota.");
    public static final Attribute<Long> MAX_SPOOL_USAGE = ALL.declare(
            "maxSpoolUsage",
            new AttributeType.Whole(0, 6_000_000),
            "MB",
            1_000L,
            "Quota for bodies, properties and topics, in 10^6 bytes. The oldest messages are trimmed at 90 % of it.");
    public static final Attribute<Boolean> TOPIC_FILTER_ENABLED = ALL.declare(
            "topicFilterEnabled",
            new AttributeType.Flag(),
            "",
            false,
            "Whether only messages that match the topic filter are logged. An empty filter matches nothing.");

    public static final Attribute<Long> MAX_MSG_AGE = ALL.declare(
                    "maxMsgAge",
                    new AttributeType.Whole(0, 4_294_967_295L),
                    "s",
                    0L,
                    "Age at which messages are trimmed from the log; 0 means no limit. Endpoints keep their messages.")
            .unlimitedAtZero();

    private ReplayLogAttributes() {}
}
