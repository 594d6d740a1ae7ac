package io.reprise.broker.ra.core.message;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The names under which Artemis's client sends headers and properties of Jakarta Messaging. */
final class CoreProperties {
    static final String CORRELATION_ID = "JMSCorrelationID";
    static final String REPLY_TO = "JMSReplyTo";
    static final String TYPE = "JMSType";

    /** The sender's client id, or else an id of its connection. A no-local consumer filters on it. */
    static final String CONNECTION_ID = "__AMQ_CID";

    static final String DELIVERY_TIME = "_AMQ_SCHED_DELIVERY";
    static final String DUPLICATE_ID = "_AMQ_DUPL_ID";

    /** The id of a message from another protocol, under the name that Artemis uses for it. */
    static final String NATIVE_ID = "NATIVE_MESSAGE_ID";

    /** Those that describe one transfer, and are not stored. */
    static final Set<String> OF_TRANSFER = Set.of("_AMQ_ROUTING_TYPE", "_AMQ_LARGE_SIZE", "_AMQ_LARGE_COMPRESSED");

    private static final Map<String, String> STANDARD_BY_CORE = Map.of(
            "_AMQ_GROUP_ID", "JMSXGroupID", "_AMQ_GROUP_SEQUENCE", "JMSXGroupSeq", "_AMQ_VALIDATED_USER", "JMSXUserID");
    private static final Map<String, String> CORE_BY_STANDARD =
            STANDARD_BY_CORE.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    private CoreProperties() {}

    static String standardName(String coreName) {
        return STANDARD_BY_CORE.getOrDefault(coreName, coreName);
    }

    static String coreName(String standardName) {
        return CORE_BY_STANDARD.getOrDefault(standardName, standardName);
    }

    static String origin(String connectionId) {
        return "core:" + connectionId;
    }
}
