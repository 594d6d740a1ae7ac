package io.reprise.broker.model.spi.artemis;

import static io.reprise.broker.model.endpoint.EndpointAttributes.DEAD_MSG_QUEUE;
import static io.reprise.broker.model.endpoint.EndpointAttributes.DEFAULT_TTL;
import static io.reprise.broker.model.endpoint.EndpointAttributes.EXPIRY_MSG_QUEUE;
import static io.reprise.broker.model.endpoint.EndpointAttributes.LAST_VALUE_KEY;
import static io.reprise.broker.model.endpoint.EndpointAttributes.MAX_REDELIVERY;
import static io.reprise.broker.model.endpoint.EndpointAttributes.MAX_SPOOL_BYTES;
import static io.reprise.broker.model.endpoint.EndpointAttributes.OWNER;
import static io.reprise.broker.model.endpoint.EndpointAttributes.PERMISSION;
import static io.reprise.broker.model.endpoint.EndpointAttributes.REDELIVERY_DELAY_ENABLED;
import static io.reprise.broker.model.endpoint.EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL;
import static io.reprise.broker.model.endpoint.EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL;
import static io.reprise.broker.model.endpoint.EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER;
import static io.reprise.broker.model.endpoint.EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED;
import static io.reprise.broker.model.endpoint.EndpointAttributes.REJECT_MSG_TO_SENDER;
import static io.reprise.broker.model.endpoint.EndpointAttributes.RESPECT_TTL_ENABLED;
import static io.reprise.broker.model.endpoint.EndpointAttributes.SELECTOR;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.spi.artemis.AddressSettings.Value;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Maps the address settings of one queue or topic to endpoint attributes, and reports those that it cannot map. Used once. */
final class EndpointMapping {
    /**
     * Artemis's maximum redelivery delay is this multiple of the first delay, unless it is set. WildFly 39 sets it to 0 by mistake
     * (WFLY-20077), which cancels the delay; the delay applies here all the same.
     */
    private static final long DEFAULT_MAX_DELAY_FACTOR = 10;

    private final String address;
    private final AddressSettings all;
    private final Function<String, Value> values;
    private final Consumer<Finding> findings;
    private final Map<String, String> sources = new TreeMap<>();
    private EndpointSettings settings;

    EndpointMapping(EndpointKind kind, String address, AddressSettings all, Consumer<Finding> findings) {
        this.address = address;
        this.all = all;
        this.values = all.of(address);
        this.findings = findings;
        // Applications in the server own what it declares, as if they had created it.
        this.settings = EndpointSettings.standard(kind).with(OWNER, ClientIdentity.DEFAULT_USERNAME);
    }

    /** Maps the attributes of the {@code jms-queue} itself. */
    EndpointMapping with(ArtemisConfiguration.JmsQueue queue) {
        String element = "jms-queue " + queue.name();
        if (queue.name().equals(ConfigurationMapping.EXPIRY_QUEUE)) {
            // Like #DEAD_MSG_QUEUE, it collects messages from destinations that a user may not read.
            settings = settings.with(PERMISSION, Permission.NO_ACCESS);
        }
        if (!queue.durable()) {
            findings.accept(new Finding(
                    element,
                    "durable=false",
                    "The queue keeps its messages when the server restarts.",
                    "Make the queue durable, and give messages that must not outlast a restart a time to live."));
        }
        try {
            String selector = CoreFilter.toStorableSelector(queue.filter());
            if (!selector.isEmpty()) {
                set(SELECTOR, selector, element);
            }
        } catch (BrokerException e) {
            findings.accept(new Finding(
                    element,
                    "selector",
                    "The queue keeps all messages. " + e.getMessage() + ".",
                    "Write the selector in Jakarta Messaging's syntax."));
        }
        return this;
    }

    DeclaredEndpoint map() {
        mapDeadLettering();
        mapRedeliveryDelay();
        mapExpiry();
        mapSizeLimit();
        Value lastValue = values.apply("last-value-queue");
        if (lastValue.isTrue()) {
            set(LAST_VALUE_KEY, "_AMQ_LVQ_NAME", lastValue.element());
        }
        Value noRoute = values.apply("send-to-dla-on-no-route");
        if (noRoute.isTrue()
                && (settings.kind() != EndpointKind.QUEUE
                        || !settings.selector().isEmpty())) {
            findings.accept(
                    noRoute.finding(
                            "A message that no queue or subscription selects is discarded, not dead-lettered.",
                            "Remove the attribute. To make such a send to a topic fail, set the VPN's rejectMsgToSenderOnNoSubscriptionMatchEnabled."));
        }
        Value slow = values.apply("slow-consumer-threshold");
        if (slow.number() >= 0) {
            findings.accept(slow.finding(
                    "Slow consumers are neither reported nor disconnected.",
                    "Remove the attribute, and alert on the endpoint's backlog."));
        }
        return new DeclaredEndpoint(settings, sources);
    }

    private void mapDeadLettering() {
        Value attempts = values.apply("max-delivery-attempts");
        Value target = values.apply("dead-letter-address");
        if (target.text().equals(address) && settings.kind() == EndpointKind.QUEUE) {
            // Artemis puts the message back on the same queue, for ever.
            set(MAX_REDELIVERY, 0L, target.element());
            return;
        }
        if (attempts.isSet()) {
            setWithin(MAX_REDELIVERY, Math.max(0, attempts.number()), attempts);
        }
        if (leadsBack()) {
            findings.accept(target.finding(
                    "The dead-letter addresses form a cycle, so dead letters go to #DEAD_MSG_QUEUE.",
                    "Use redelivery-delay for retries instead."));
        } else if (target.isSet()) {
            setTarget(DEAD_MSG_QUEUE, target);
        }
    }

    private boolean leadsBack() {
        Set<String> visited = new HashSet<>();
        String next = values.apply("dead-letter-address").text();
        while (ConfigurationMapping.queueOf(next)
                        .filter(name -> !name.startsWith("#"))
                        .isPresent()
                && visited.add(next)) {
            next = all.of(next).apply("dead-letter-address").text();
        }
        return visited.contains(address);
    }

    private void mapRedeliveryDelay() {
        Value delay = values.apply("redelivery-delay");
        Value multiplier = values.apply("redelivery-multiplier");
        Value maximum = values.apply("max-redelivery-delay");
        long maxMillis = maximum.isSet()
                ? maximum.number()
                : DEFAULT_MAX_DELAY_FACTOR * Math.min(delay.number(), Integer.MAX_VALUE);
        long firstMillis = Math.min(delay.number(), maxMillis);
        if (firstMillis <= 0) {
            if (delay.isSet()) {
                set(REDELIVERY_DELAY_ENABLED, false, delay.element());
            }
            return;
        }
        long percent = Math.round(Double.parseDouble(multiplier.text()) * 100);
        set(REDELIVERY_DELAY_ENABLED, true, delay.element());
        // Artemis goes on with the later messages.
        set(REDELIVERY_DELAY_ORDER_ENABLED, false, delay.element());
        setWithin(REDELIVERY_DELAY_INITIAL_INTERVAL, firstMillis, delay);
        setWithin(REDELIVERY_DELAY_MULTIPLIER, percent, multiplier.isSet() ? multiplier : delay);
        Value limit = maximum.isSet() ? maximum : delay;
        if (percent > 100) {
            setWithin(REDELIVERY_DELAY_MAX_INTERVAL, maxMillis, limit);
        } else {
            // A delay that does not grow never reaches the maximum.
            set(REDELIVERY_DELAY_MAX_INTERVAL, within(REDELIVERY_DELAY_MAX_INTERVAL, maxMillis), limit.element());
        }
    }

    private void mapExpiry() {
        Value target = values.apply("expiry-address");
        if (target.text().equals(address) && settings.kind() == EndpointKind.QUEUE) {
            // Artemis lets nothing expire from a queue into itself.
            set(RESPECT_TTL_ENABLED, false, target.element());
            return;
        }
        setTarget(EXPIRY_MSG_QUEUE, target);
        Value delay = values.apply("expiry-delay");
        if (delay.number() >= 0) {
            setWithin(DEFAULT_TTL, Math.max(1, delay.number()), delay);
        }
    }

    private void mapSizeLimit() {
        Value policy = values.apply("address-full-policy");
        Value size = values.apply("max-size-bytes");
        String name = policy.text().toUpperCase(Locale.ROOT);
        if (size.number() <= 0 || name.equals("PAGE")) {
            return;
        }
        if (name.equals("BLOCK")) {
            findings.accept(policy.finding(
                    "Senders do not wait at max-size-bytes. The endpoint fills up to its quota, maxMsgSpoolUsage.",
                    "Use PAGE, or use FAIL and let the senders retry."));
            return;
        }
        setWithin(MAX_SPOOL_BYTES, size.number(), size);
        set(REJECT_MSG_TO_SENDER, name.equals("DROP") ? RejectToSender.NEVER : RejectToSender.ALWAYS, policy.element());
    }

    private void setTarget(EndpointAttribute<String> attribute, Value target) {
        Optional<String> queue =
                target.text().isEmpty() ? Optional.of("") : ConfigurationMapping.queueOf(target.text());
        queue.ifPresentOrElse(
                name -> set(attribute, name, target.element()),
                () -> findings.accept(target.finding(
                        "The address is not that of a jms-queue, so the messages go to the queue's dead message queue.",
                        "Give an address of the form jms.queue.NAME.")));
    }

    /** Sets the allowed value that is nearest to the wanted one, and reports any difference. */
    private void setWithin(EndpointAttribute<Long> attribute, long wanted, Value source) {
        long allowed = within(attribute, wanted);
        set(attribute, allowed, source.element());
        if (allowed != wanted) {
            findings.accept(source.finding(
                    "%s is %d instead of %d.".formatted(attribute, allowed, wanted),
                    "Choose a value that keeps %s within %s."
                            .formatted(
                                    attribute,
                                    attribute.required(settings.kind()).allowed())));
        }
    }

    private long within(EndpointAttribute<Long> attribute, long wanted) {
        AttributeType.Whole range =
                (AttributeType.Whole) attribute.required(settings.kind()).type();
        return Math.max(range.min(), Math.min(range.max(), wanted));
    }

    private <T> void set(EndpointAttribute<T> attribute, T value, String source) {
        settings = settings.with(attribute, value);
        sources.put(attribute.required(settings.kind()).name(), source);
    }
}
