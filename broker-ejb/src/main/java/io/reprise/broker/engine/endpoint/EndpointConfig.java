package io.reprise.broker.engine.endpoint;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The immutable configuration of an endpoint.
 *
 * @param id a surrogate key that is never reused, so that old log records cannot apply to a new endpoint [LOG.md L12]
 * @param version incremented by every change
 * @param createdMillis the creation time, in epoch milliseconds
 * @param subscriptions sorted by text
 * @param subscriber how the latest subscriber wrote the present topic and selector; null if that is not known
 */
public record EndpointConfig(
        long id,
        EndpointKind kind,
        String name,
        EndpointSettings settings,
        long version,
        long createdMillis,
        List<TopicFilter> subscriptions,
        SettingSources sources,
        @Nullable SubscriberText subscriber) {

    public EndpointConfig {
        // Whoever copies the settings to a new endpoint gets exactly these values.
        settings = settings.withUnset(Set.of());
    }

    public EndpointConfig(
            long id,
            EndpointKind kind,
            String name,
            EndpointSettings settings,
            long version,
            long createdMillis,
            List<TopicFilter> subscriptions) {
        this(id, kind, name, settings, version, createdMillis, subscriptions, SettingSources.NONE, null);
    }

    /** Keeps the version, which covers only what the configuration API shows. */
    public EndpointConfig withSources(SettingSources changed) {
        return new EndpointConfig(id, kind, name, settings, version, createdMillis, subscriptions, changed, subscriber);
    }

    /** Keeps the version, as {@link #withSources} does. */
    public EndpointConfig withSubscriber(@Nullable SubscriberText changed) {
        return new EndpointConfig(id, kind, name, settings, version, createdMillis, subscriptions, sources, changed);
    }

    public EndpointConfig withSettings(EndpointSettings changed) {
        SubscriberText kept = changed.selector().equals(settings.selector()) ? subscriber : null;
        return new EndpointConfig(id, kind, name, changed, version + 1, createdMillis, subscriptions, sources, kept);
    }

    public EndpointConfig withSubscriptions(List<TopicFilter> changed) {
        SubscriberText kept = changed.equals(subscriptions) ? subscriber : null;
        return new EndpointConfig(
                id,
                kind,
                name,
                settings,
                version + 1,
                createdMillis,
                List.copyOf(changed),
                sources.with(sources.beans().onlyOf(changed)),
                kept);
    }

    public boolean subscribesTo(List<TopicFilter> topics, String selector) {
        return subscriptions.equals(topics) && settings.selector().equals(selector);
    }

    /** Returns whether the endpoint is deleted when the connection that owns it closes. */
    public boolean isTemporary() {
        return EndpointName.isTemporary(name);
    }

    public boolean isDefaultDeadMessageQueue() {
        return kind == EndpointKind.QUEUE && name.equals(EndpointName.DEAD_MESSAGE_QUEUE.text());
    }

    /** Returns whether it is one of the {@link StagingQueues}. */
    public boolean isStagingQueue() {
        return kind == EndpointKind.QUEUE && name.startsWith(EndpointKey.STAGING_PREFIX);
    }

    /** Returns whether it is part of the VPN's definitions. The broker creates and deletes the others itself. */
    public boolean isDefinition() {
        return !belongsToSession() && !isStagingQueue();
    }

    /** Returns whether the endpoint exists only for client sessions. */
    public boolean belongsToSession() {
        return isTemporary() || EndpointName.isMqtt(name);
    }

    /** Returns whether its readers need the right to subscribe to its topics, besides the permission. */
    public boolean isSubscription() {
        return kind == EndpointKind.TOPIC_ENDPOINT || belongsToSession();
    }

    /** Returns whether it stores direct messages. An MQTT session's queue does not: its client gets them at once. */
    public boolean acceptsDirect() {
        return !EndpointName.isMqttSession(name);
    }

    /** Returns whether it orders the groups of new messages one by one. Partitions keep that order by themselves. */
    public boolean ordersGroups() {
        return settings.groupOrderEnabled() && settings.partitionCount() == 0;
    }

    /** Returns the filters that route messages here: the subscriptions and, for a queue, its own queue topic. */
    public List<TopicFilter> routingFilters() {
        if (kind != EndpointKind.QUEUE) {
            return subscriptions;
        }
        List<TopicFilter> all = new ArrayList<>(subscriptions);
        all.add(TopicFilter.of(TopicName.queueTopic(name).text()));
        return all;
    }

    public EndpointView view() {
        return new EndpointView(kind, name, settings, subscriptions, version);
    }

    /** Returns a name for error and log messages, such as {@code queue 'orders'}. */
    public String label() {
        return label(kind, name);
    }

    public static String label(EndpointKind kind, String name) {
        return (kind == EndpointKind.QUEUE ? "queue '" : "topic endpoint '") + name + "'";
    }

    /** Returns when a message expires here, given the deadline that it got on arrival; 0 means never. */
    public long expirationMillis(long storedMillis) {
        return settings().respectTtlEnabled() ? storedMillis : 0;
    }
}
