package io.reprise.broker.model.object;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicName;
import java.util.stream.Stream;

/** Declares the settings of a divert, which sends a destination's messages to the endpoints of another as well, or instead. */
public final class DivertAttributes {
    public static final AttributeList ALL = new AttributeList("divert");

    private static final AttributeType<String> TOPIC = new AttributeType.Text(250);

    public static final Attribute<Boolean> ENABLED = ALL.declare(
            "enabled", new AttributeType.Flag(), "", false, "Whether the divert applies. Requires both topics.");

    public static final Attribute<String> SOURCE_TOPIC = ALL.declare(
            "sourceTopic",
            TOPIC,
            "",
            "",
            "Topic whose messages are diverted, without wildcards. A queue's topic is #P2P/QUE/ and its name.");

    public static final Attribute<String> TARGET_TOPIC =
            ALL.declare("targetTopic", TOPIC, "", "", "Topic whose endpoints receive the messages.");

    public static final Attribute<String> SELECTOR = ALL.declare(
            "selector",
            new AttributeType.Text(SelectorParser.MAX_STORED_LENGTH),
            "",
            "",
            "Jakarta Messaging selector of the messages to divert. If empty, all are diverted.");

    public static final Attribute<Boolean> EXCLUSIVE = ALL.declare(
            "exclusive",
            new AttributeType.Flag(),
            "",
            false,
            "Whether a diverted message is withheld from the source's endpoints and non-exclusive diverts.");

    public static final Attribute<Boolean> DECLARED = ALL.declare(
            "declared",
            new AttributeType.Flag(),
            "",
            false,
            "Whether WildFly's configuration updates and deletes the divert. An administrator's change of another attribute turns this off.");

    private DivertAttributes() {}

    /** Throws if a topic or the selector is invalid, or if an enabled divert does not have two different topics. */
    public static void check(String label, AttributeValues values) {
        String source = values.get(SOURCE_TOPIC);
        String target = values.get(TARGET_TOPIC);
        if (values.get(ENABLED) && (source.isEmpty() || target.isEmpty() || source.equals(target))) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "sourceTopic and targetTopic of " + label,
                    "'" + source + "' and '" + target + "'",
                    "two different topics");
        }
        Stream.of(source, target).filter(topic -> !topic.isEmpty()).forEach(TopicName::of);
        if (!values.get(SELECTOR).isBlank()) {
            SelectorParser.parse(values.get(SELECTOR));
        }
    }
}
