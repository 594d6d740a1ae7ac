package io.reprise.broker.model.object;

import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.AddressRange;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.ClientUsernameAttributes;
import io.reprise.broker.model.push.QueueBindingAttributes;
import io.reprise.broker.model.push.RestConsumerAttributes;
import io.reprise.broker.model.push.RestDeliveryPointAttributes;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.NameRule;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of named configuration object in a VPN, other than endpoints and the replay log. Each kind defines its
 * names in the management API, its naming rule and its attributes. An object of a kind that has a parent is deleted
 * with its parent.
 */
public enum ObjectKind {
    ACL_PROFILE(
            null,
            "aclProfiles",
            "aclProfileName",
            "",
            AclProfileAttributes.ALL,
            text -> new NameRule("ACL profile name", 32).check(text)),
    CLIENT_CONNECT_EXCEPTION(
            ACL_PROFILE,
            "clientConnectExceptions",
            "clientConnectExceptionAddress",
            "",
            new AttributeList("client connect exception"),
            AddressRange::of),
    PUBLISH_TOPIC_EXCEPTION(
            ACL_PROFILE,
            "publishTopicExceptions",
            "publishTopicException",
            "publishTopicExceptionSyntax",
            new AttributeList("publish topic exception"),
            TopicFilter::ofDirectSubscriber),
    SUBSCRIBE_TOPIC_EXCEPTION(
            ACL_PROFILE,
            "subscribeTopicExceptions",
            "subscribeTopicException",
            "subscribeTopicExceptionSyntax",
            new AttributeList("subscribe topic exception"),
            TopicFilter::ofDirectSubscriber),
    CLIENT_USERNAME(
            null,
            "clientUsernames",
            "clientUsername",
            "",
            ClientUsernameAttributes.ALL,
            text -> new NameRule("client username", ClientIdentity.LONGEST_USERNAME).check(text)),
    REST_DELIVERY_POINT(
            null,
            "restDeliveryPoints",
            "restDeliveryPointName",
            "",
            RestDeliveryPointAttributes.ALL,
            text -> new NameRule("REST delivery point name", 100).check(text)),
    REST_CONSUMER(
            REST_DELIVERY_POINT,
            "restConsumers",
            "restConsumerName",
            "",
            RestConsumerAttributes.ALL,
            text -> new NameRule("REST consumer name", 32).check(text)),
    QUEUE_BINDING(
            REST_DELIVERY_POINT,
            "queueBindings",
            "queueBindingName",
            "",
            QueueBindingAttributes.ALL,
            text -> new NameRule("queue binding name", 200).check(text)),
    DIVERT(
            null,
            "diverts",
            "divertName",
            "",
            DivertAttributes.ALL,
            text -> new NameRule("divert name", 200).check(text));

    /** SEMP's name for this broker's topic syntax. It is the only syntax that an ACL topic exception may declare. */
    public static final String SYNTAX = "smf";

    private final @Nullable ObjectKind parent;
    private final String collection;
    private final String nameAttribute;
    private final String syntaxAttribute;
    private final AttributeList attributes;
    private final Consumer<String> nameCheck;

    ObjectKind(
            @Nullable ObjectKind parent,
            String collection,
            String nameAttribute,
            String syntaxAttribute,
            AttributeList attributes,
            Consumer<String> nameCheck) {
        this.parent = parent;
        this.collection = collection;
        this.nameAttribute = nameAttribute;
        this.syntaxAttribute = syntaxAttribute;
        this.attributes = attributes;
        this.nameCheck = nameCheck;
    }

    /** Returns the parent kind; empty for a top-level kind. */
    public Optional<ObjectKind> parent() {
        return Optional.ofNullable(parent);
    }

    public List<ObjectKind> children() {
        return Arrays.stream(values()).filter(kind -> kind.parent == this).toList();
    }

    /** Returns whether this is a REST delivery point or one of its children. Only these kinds have statistics. */
    public boolean isPushing() {
        return this == REST_DELIVERY_POINT || parent == REST_DELIVERY_POINT;
    }

    /** Returns the collection's path segment in the management API. */
    public String collection() {
        return collection;
    }

    /** Returns the JSON attribute that holds an object's name. */
    public String nameAttribute() {
        return nameAttribute;
    }

    /** Returns the JSON attribute that holds the name's topic {@link #SYNTAX}; empty if there is none. */
    public String syntaxAttribute() {
        return syntaxAttribute;
    }

    public AttributeList attributes() {
        return attributes;
    }

    /** Returns the name used in error and log messages. */
    public String text() {
        return attributes.ofWhat();
    }

    /** @throws io.reprise.broker.model.error.BrokerException {@code INVALID_PARAMETER} or {@code INVALID_TOPIC} */
    public void checkName(String name) {
        nameCheck.accept(name);
    }
}
