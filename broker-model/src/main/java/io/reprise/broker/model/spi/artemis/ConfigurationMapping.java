package io.reprise.broker.model.spi.artemis;

import static io.reprise.broker.model.spi.artemis.ArtemisConfiguration.QUEUE_PREFIX;
import static io.reprise.broker.model.spi.artemis.ArtemisConfiguration.TOPIC_PREFIX;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Divert;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Extra;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.JmsQueue;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import io.reprise.broker.model.topic.TopicName;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one statement of what Artemis's configuration becomes in Reprise, and of what does not carry over.
 *
 * <p>A queue that receives dead letters, expired or diverted messages counts as declared even if no element declares it. The result
 * therefore does not depend on the order in which a starting server creates its queues.
 */
public final class ConfigurationMapping {
    /** The dead letter queue of a stock WildFly configuration, which stands for {@code #DEAD_MSG_QUEUE}. */
    public static final String DEAD_LETTER_QUEUE = "DLQ";

    /** The expiry queue of a stock WildFly configuration. */
    public static final String EXPIRY_QUEUE = "ExpiryQueue";

    private static final String DEAD = EndpointName.DEAD_MESSAGE_QUEUE.text();

    private final UnaryOperator<String> topicOfAddress;
    private final Map<String, DeclaredEndpoint> queues = new TreeMap<>();
    private final Map<String, DeclaredEndpoint> topics = new TreeMap<>();
    private final Map<String, AttributeValues> diverts = new TreeMap<>();
    private final Map<Finding, Set<String>> findings = new LinkedHashMap<>();

    /**
     * Maps the servers of one WildFly. Of two destinations with one name, the first counts.
     *
     * @param topicOfAddress returns the Reprise topic for an address such as {@code jms.topic.news}
     */
    public ConfigurationMapping(List<ArtemisConfiguration> servers, UnaryOperator<String> topicOfAddress) {
        this.topicOfAddress = topicOfAddress;
        servers.forEach(this::map);
        reportSharedAddresses(servers);
    }

    private void reportSharedAddresses(List<ArtemisConfiguration> servers) {
        Set<String> seen = new HashSet<>();
        servers.stream()
                .flatMap(server -> Stream.concat(
                                server.queues().stream()
                                        .map(JmsQueue::name)
                                        .filter(name -> !name.equals(DEAD_LETTER_QUEUE) && !name.equals(EXPIRY_QUEUE))
                                        .map(QUEUE_PREFIX::concat),
                                server.topics().stream().map(TOPIC_PREFIX::concat))
                        .distinct())
                .forEach(address -> {
                    if (!seen.add(address)) {
                        report(
                                address,
                                new Finding(
                                        "address " + address,
                                        "",
                                        "Several Artemis servers declare it, and their messages share one destination in Reprise.",
                                        "Give the destinations different names."));
                    }
                });
    }

    public Declarations declarations(String revision) {
        return new Declarations(
                revision,
                queues,
                topics,
                diverts,
                queues.containsKey(DEAD) ? Map.of(DEAD_LETTER_QUEUE, DEAD) : Map.of());
    }

    /** Returns what does not carry over, each with the addresses concerned. A finding about the whole server has none. */
    public Map<Finding, Set<String>> findings() {
        return Collections.unmodifiableMap(findings);
    }

    /** Returns the Reprise queue for an address; empty if it is not that of a queue, or Reprise does not allow the name. */
    public static Optional<String> queueOf(String address) {
        if (!address.startsWith(QUEUE_PREFIX)) {
            return Optional.empty();
        }
        String name = address.substring(QUEUE_PREFIX.length());
        try {
            return Optional.of(
                    name.equals(DEAD_LETTER_QUEUE)
                            ? DEAD
                            : EndpointName.ofNew(name).text());
        } catch (BrokerException invalid) {
            return Optional.empty();
        }
    }

    private void map(ArtemisConfiguration server) {
        AddressSettings settings = new AddressSettings(server.addressSettings());
        Set<String> forwardedTo = new TreeSet<>();
        server.queues().forEach(queue -> mapQueue(queue, settings));
        server.topics().forEach(topic -> mapTopic(topic, settings));
        server.diverts().stream()
                .filter(this::mapDivert)
                .forEach(divert -> queueOf(divert.forwardingAddress()).ifPresent(forwardedTo::add));
        Set<String> moveTargets = mapTargets(forwardedTo, settings);
        reportMovesPastRouting(server, moveTargets);
        new TreeMap<>(server.addressSettings()).forEach(this::reportAutoCreation);
        server.extras().forEach(this::reportExtra);
    }

    private void mapQueue(JmsQueue queue, AddressSettings settings) {
        String address = QUEUE_PREFIX + queue.name();
        Optional<String> name = queueOf(address);
        if (name.isEmpty()) {
            report(
                    address,
                    new Finding(
                            "jms-queue " + queue.name(),
                            "name",
                            "Reprise does not allow the name, so the queue cannot be used.",
                            "Use at most 200 characters, none of * ? ' < > & ;, no leading # and no leading or trailing /."));
        } else if (!queues.containsKey(name.get())) {
            DeclaredEndpoint mapped = new EndpointMapping(
                            EndpointKind.QUEUE, address, settings, found -> report(address, found))
                    .with(queue)
                    .map();
            queues.put(name.get(), name.get().equals(DEAD) ? forDeadMessageQueue(mapped) : mapped);
        }
    }

    /** {@code #DEAD_MSG_QUEUE} serves all endpoints and keeps its settings. Only those that were meant for it count as declared. */
    private static DeclaredEndpoint forDeadMessageQueue(DeclaredEndpoint mapped) {
        Map<String, String> sources = new TreeMap<>(mapped.sources());
        sources.entrySet()
                .removeIf(source -> !source.getKey().equals(EndpointAttributes.DEFAULT_TTL.toString())
                        && source.getValue().startsWith(AddressSettings.elementOf(""))
                        && !source.getValue().endsWith(DEAD_LETTER_QUEUE));
        return new DeclaredEndpoint(mapped.settings(), sources);
    }

    private void mapTopic(String name, AddressSettings settings) {
        String address = TOPIC_PREFIX + name;
        if (hasWildcard(address)) {
            report(
                    address,
                    new Finding(
                            "jms-topic " + name,
                            "name",
                            "Artemis's wildcards match nothing, so its subscribers miss the other topics' messages.",
                            "Use topics with / between levels, and the wildcards * and >."));
        }
        topics.computeIfAbsent(
                topicOfAddress.apply(address),
                none -> new EndpointMapping(
                                EndpointKind.TOPIC_ENDPOINT, address, settings, found -> report(address, found))
                        .map());
    }

    /** Maps the queues that are referred to but not declared. Returns the queues that receive dead or expired messages. */
    private Set<String> mapTargets(Set<String> forwardedTo, AddressSettings settings) {
        while (true) {
            Set<String> moveTargets = Stream.concat(queues.values().stream(), topics.values().stream())
                    .map(DeclaredEndpoint::settings)
                    .flatMap(each -> Stream.concat(each.deadMsgQueue().stream(), each.expiryMsgQueue().stream()))
                    .map(EndpointName::text)
                    .collect(Collectors.toSet());
            List<String> missing = Stream.concat(moveTargets.stream(), forwardedTo.stream())
                    .filter(name -> !queues.containsKey(name))
                    .toList();
            if (missing.isEmpty()) {
                return moveTargets;
            }
            missing.forEach(
                    name -> mapQueue(new JmsQueue(name.equals(DEAD) ? DEAD_LETTER_QUEUE : name, "", true), settings));
        }
    }

    /** Returns whether the divert carries over. */
    private boolean mapDivert(Divert divert) {
        String element = "divert " + divert.name();
        if (!divert.transformer().isEmpty()) {
            report(
                    divert.address(),
                    new Finding(
                            element,
                            "transformer-class-name",
                            "Messages are diverted unchanged.",
                            "Transform them in the consumer, and remove the attribute."));
        }
        try {
            ObjectKind.DIVERT.checkName(divert.name());
            AttributeValues values = DivertAttributes.ALL
                    .defaults()
                    .with(DivertAttributes.ENABLED, true)
                    .with(DivertAttributes.DECLARED, true)
                    .with(DivertAttributes.SOURCE_TOPIC, topicOf(divert.address()))
                    .with(DivertAttributes.TARGET_TOPIC, topicOf(divert.forwardingAddress()))
                    .with(DivertAttributes.SELECTOR, CoreFilter.toStorableSelector(divert.filter()))
                    .with(DivertAttributes.EXCLUSIVE, divert.exclusive());
            DivertAttributes.check(element, values);
            diverts.putIfAbsent(divert.name(), values);
            return true;
        } catch (BrokerException e) {
            report(
                    divert.address(),
                    new Finding(
                            element,
                            "",
                            "No message is diverted. " + e.getMessage() + ".",
                            "Divert from one jms-queue or jms-topic to another, with a filter in Jakarta Messaging's syntax."));
            return false;
        }
    }

    private static boolean hasWildcard(String address) {
        return address.contains("#") || address.contains("*");
    }

    private String topicOf(String address) {
        Optional<String> topic = address.startsWith(TOPIC_PREFIX)
                ? Optional.of(topicOfAddress.apply(address))
                : queueOf(address).map(queue -> TopicName.queueTopic(queue).text());
        return topic.filter(any -> !hasWildcard(address))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.INVALID_PARAMETER, "'" + address + "' is not the address of one queue or topic"));
    }

    /** Artemis routes a dead letter like a new message. Reprise moves it straight to its queue. */
    private void reportMovesPastRouting(ArtemisConfiguration server, Set<String> moveTargets) {
        Predicate<String> receivesMoves =
                address -> queueOf(address).filter(moveTargets::contains).isPresent();
        server.diverts().stream()
                .filter(divert -> receivesMoves.test(divert.address()))
                .forEach(divert -> report(
                        divert.address(),
                        new Finding(
                                "divert " + divert.name(),
                                "address=" + divert.address(),
                                "Dead letters and expired messages are not diverted.",
                                "Give the source queues their own dead-letter-address or expiry-address.")));
        server.queues().stream()
                .filter(queue -> !queue.filter().isBlank() && receivesMoves.test(QUEUE_PREFIX + queue.name()))
                .forEach(queue -> report(
                        QUEUE_PREFIX + queue.name(),
                        new Finding(
                                "jms-queue " + queue.name(),
                                "selector",
                                "The selector does not apply to dead letters and expired messages.",
                                "Give the selector to the queue's consumers.")));
    }

    private void reportAutoCreation(String match, Map<String, String> attributes) {
        Stream.of("auto-create-queues", "auto-create-jms-queues")
                .filter(attribute -> Boolean.parseBoolean(attributes.get(attribute)))
                .findFirst()
                .ifPresent(attribute -> report(
                        "",
                        new Finding(
                                AddressSettings.elementOf(match),
                                attribute + "=true",
                                "Using a queue that is not declared fails.",
                                "Declare every queue, and remove the attribute.")));
    }

    private void reportExtra(Extra extra) {
        String address = extra.address();
        if (extra.kind() == Extra.Kind.QUEUE && extra.name().equals(address)) {
            // The running server lists a jms-queue as a core queue too.
            return;
        }
        if (address.isEmpty() || address.startsWith(QUEUE_PREFIX) || address.startsWith(TOPIC_PREFIX)) {
            String element = extra.kind().name().toLowerCase(Locale.ROOT) + " " + extra.name();
            report(address, new Finding(element, "", extra.kind().consequence, extra.kind().fix));
        }
    }

    private void report(String address, Finding finding) {
        Set<String> addresses = findings.computeIfAbsent(finding, none -> new TreeSet<>());
        if (!address.isEmpty()) {
            addresses.add(address);
        }
    }
}
