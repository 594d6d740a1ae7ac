package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Generates changes of one attribute from the tables that declare the settings. A flag or a choice takes all its values. Any other
 * attribute needs samples here that a few small messages can exceed; without them, generating its table fails. The broker may refuse a
 * change, for example a partition count on an exclusive queue.
 *
 * @param deadMessageQueues the queues that may get dead letters
 * @param topics the sources and targets of diverts
 * @param selector a selector that only some messages match
 * @param keyProperty the message property to use as a last-value key
 * @param user the name of both a client username and an ACL profile
 */
public record ConfigurationChanges(
        List<String> deadMessageQueues, List<String> topics, String selector, String keyProperty, String user) {

    /** Returns the tables of a VPN and of everything in it. */
    public static List<AttributeList> tables() {
        return Stream.of(
                        Stream.of(VpnAttributes.ALL, ReplayLogAttributes.ALL),
                        Stream.of(EndpointKind.values()).map(ConfigurationChanges::table),
                        Stream.of(ObjectKind.values()).map(ObjectKind::attributes))
                .flatMap(tables -> tables)
                .filter(table -> !table.all().isEmpty())
                .toList();
    }

    public static AttributeList table(EndpointKind kind) {
        return EndpointSettings.defaults(kind).values().declaration();
    }

    /** Returns one attribute of the table with a value, as the body of a PATCH. */
    public Map<String, Object> draw(RandomGenerator random, AttributeList table) {
        List<Attribute<?>> attributes = List.copyOf(table.all());
        List<Map<String, Object>> changes = of(attributes.get(random.nextInt(attributes.size())));
        return changes.get(random.nextInt(changes.size()));
    }

    /** Returns every change of the attribute. The last one restores its default. */
    public <T> List<Map<String, Object>> of(Attribute<T> attribute) {
        return Stream.concat(
                        values(attribute).stream()
                                .filter(value -> !attribute.defaultValue().equals(attribute.read(value))),
                        Stream.of(attribute.write(attribute.defaultValue())))
                .map(value -> Map.<String, Object>of(attribute.name(), value))
                .toList();
    }

    private List<?> values(Attribute<?> attribute) {
        AttributeType<?> type = attribute.type();
        if (type instanceof AttributeType.Flag) {
            return List.of(true, false);
        }
        return type instanceof AttributeType.Choice<?> choice ? words(choice) : samples(attribute.name());
    }

    private static <E extends Enum<E>> List<Object> words(AttributeType.Choice<E> choice) {
        return Stream.of(choice.type().getEnumConstants()).map(choice::write).toList();
    }

    private List<?> samples(String name) {
        return switch (name) {
            case "maxMsgSpoolUsage", "maxSpoolUsage", "maxMsgHistoryUsage", "maxSnapshotUsage" -> List.of(0, 1, 2);
            case "spoolReservePercent" -> List.of(10, 50);
            case "maxMsgSpoolBytes" -> List.of(250, 600, 5_000, 500_000);
            case "maxMsgSize", "maxSnapshotBytes", "maxCacheBytes" -> List.of(0, 1_000, 300_000);
            case "maxBindCount", "maxSnapshots", "maxCachedMessagesPerSubject" -> List.of(0, 1, 10);
            case "maxDeliveredUnackedMsgsPerFlow" -> List.of(1, 2, 4, 6);
            case "prefetch" -> List.of("none", 1, 3);
            case "maxRedelivery", "partitionCount", "maxDuplicateIds", "rejectLowPriorityMsgLimit" -> List.of(1, 2, 3);
            case "redeliveryDelayInitialInterval", "redeliveryDelayMaxInterval", "defaultTtl" -> List.of(250, 1_500);
            case "defaultMaxRedelivery" -> List.of(2, 3);
            case "defaultRedeliveryDelayInitialInterval", "defaultRedeliveryDelayMaxInterval" -> List.of(250, 1_500);
            case "redeliveryDelayMultiplier" -> List.of(100, 300);
            case "deliveryDelay", "outgoingConnectionCount", "maxPostWaitTime", "retryDelay" -> List.of(1);
            case "maxTtl", "maxMsgAge", "snapshotExpireTime", "duplicateIdWindow", "msgHistoryExpireTime" ->
                List.of(2, 10);
            case "cacheExpireTime" -> List.of(0, 5);
            case "deadMsgQueue", "expiryMsgQueue" ->
                Stream.concat(deadMessageQueues.stream(), Stream.of("")).toList();
            case "sourceTopic", "targetTopic" -> topics;
            case "selector" -> List.of(selector);
            case "lastValueKey" -> List.of(keyProperty, "JMSCorrelationID");
            case "owner", "aclProfileName" -> List.of(user);
            case "remoteHost" -> List.of("target.invalid");
            case "remotePort" -> List.of(8081);
            case "postRequestTarget" -> List.of("/sample");
            case "service",
                    "vendor",
                    "forwardedRequestHeaders",
                    "authenticationHttpBasicUsername",
                    "authenticationHttpBasicPassword",
                    "authenticationHttpHeaderName",
                    "authenticationHttpHeaderValue",
                    "authenticationCredentialName" -> List.of("sample");
            default ->
                throw new IllegalStateException("Add samples of the attribute " + name + " to ConfigurationChanges");
        };
    }
}
