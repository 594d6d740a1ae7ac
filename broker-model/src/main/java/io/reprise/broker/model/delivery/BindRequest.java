package io.reprise.broker.model.delivery;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/**
 * A consumer's request to bind to an endpoint. Each bind creates one <em>flow</em>. Exclusive access, the bind count
 * and the limit on unacknowledged messages apply per flow.
 *
 * @param kind queue or topic endpoint
 * @param endpointName the endpoint's name
 * @param clientName the name shown to administrators
 * @param selector a message selector [Jakarta Messaging 3.1 §3.8]; empty for all messages
 * @param prefetch the prefetch of each of the flow's sessions; can inherit the endpoint's setting
 * @param redelivery overrides the endpoint's redelivery settings for this consumer's failures
 * @param topics the topic filters that the client subscribes to through this bind, which it must be permitted to use
 *     while it is bound; empty if it only consumes from the endpoint
 * @param clientSession a unique id of the client's session, if that can settle messages after closing their consumer;
 *     otherwise empty. On an exclusive endpoint a flow waits for the unsettled messages of other flows, unless they
 *     have the same id
 * @param concurrent whether a session processes several messages at once. It then receives the next message of an
 *     ordered group only when the previous one is settled
 * @param overHttp whether the messages go on to a polling HTTP consumer or a webhook, which a recovery cannot restart
 * @param serialBean whether the consumer is a bean with {@code maxSession=1}. As the only consumer, it keeps the order through a redelivery
 *     delay even on a non-exclusive endpoint
 */
public record BindRequest(
        EndpointKind kind,
        String endpointName,
        String clientName,
        String selector,
        Prefetch prefetch,
        RedeliveryOverride redelivery,
        List<TopicFilter> topics,
        String clientSession,
        boolean concurrent,
        boolean overHttp,
        boolean serialBean) {

    /** Creates a request for a consumer whose sessions process their messages one after another. */
    public BindRequest(
            EndpointKind kind,
            String endpointName,
            String clientName,
            String selector,
            Prefetch prefetch,
            RedeliveryOverride redelivery,
            List<TopicFilter> topics,
            String clientSession) {
        this(
                kind,
                endpointName,
                clientName,
                selector,
                prefetch,
                redelivery,
                topics,
                clientSession,
                false,
                false,
                false);
    }
    /** Creates a request for a consumer that shares no session with others. */
    public BindRequest(
            EndpointKind kind,
            String endpointName,
            String clientName,
            String selector,
            Prefetch prefetch,
            RedeliveryOverride redelivery,
            List<TopicFilter> topics) {
        this(kind, endpointName, clientName, selector, prefetch, redelivery, topics, "");
    }

    /** Creates a request for a consumer that subscribes to no topics. */
    public BindRequest(
            EndpointKind kind,
            String endpointName,
            String clientName,
            String selector,
            Prefetch prefetch,
            RedeliveryOverride redelivery) {
        this(kind, endpointName, clientName, selector, prefetch, redelivery, List.of());
    }

    /** Creates a request without a selector that uses the endpoint's settings. */
    public BindRequest(EndpointKind kind, String endpointName, String clientName) {
        this(kind, endpointName, clientName, "", Prefetch.INHERIT, RedeliveryOverride.NONE);
    }

    /** Returns a copy for a {@linkplain #concurrent concurrent} consumer. */
    public BindRequest asConcurrent() {
        return new BindRequest(
                kind,
                endpointName,
                clientName,
                selector,
                prefetch,
                redelivery,
                topics,
                clientSession,
                true,
                overHttp,
                serialBean);
    }

    /** Returns a copy for a consumer that is served {@linkplain #overHttp over HTTP}. */
    public BindRequest asHttpConsumer() {
        return new BindRequest(
                kind,
                endpointName,
                clientName,
                selector,
                prefetch,
                redelivery,
                topics,
                clientSession,
                concurrent,
                true,
                serialBean);
    }

    /** Returns a copy for a {@linkplain #serialBean bean with one session}. */
    public BindRequest asSerialBean() {
        return new BindRequest(
                kind,
                endpointName,
                clientName,
                selector,
                prefetch,
                redelivery,
                topics,
                clientSession,
                concurrent,
                overHttp,
                true);
    }
}
