package io.reprise.broker.model.spi;

import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/**
 * The activation property {@code subscriptions} of a bean that is about to bind to its queue.
 *
 * @param bean the bean's class, by which the broker recognises its later deployments
 * @param filters empty if the bean does not have the property
 */
public record BeanFilters(String bean, List<TopicFilter> filters, Occasion occasion) {
    public enum Occasion {
        /** An activation's first bind. Its filters replace those of the bean's earlier deployment. */
        DEPLOYED,
        /** The first bind of a class that this server already runs on the queue. It is another bean, and replaces nothing. */
        DEPLOYED_BESIDE,
        /** A bind after a pause or failover. Another node may have a newer deployment, so it only restores missing filters. */
        RESUMED
    }
}
