package io.reprise.broker.ra.core;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.Rights;
import io.reprise.broker.ra.artemis.Rights.Right;
import io.reprise.broker.ra.core.message.CoreDecoder;
import io.reprise.broker.ra.core.message.CoreNames;
import java.util.Collections;
import java.util.Optional;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.management.ManagementHelper;
import org.apache.activemq.artemis.api.core.management.ResourceNames;
import org.jspecify.annotations.Nullable;

/** Answers one connection's messages to the management address. Its methods block, and run one at a time on worker threads. */
record ManagementService(CoreConnection connection, Rights rights) {
    private static final String ADDRESS = "activemq.management";

    /** Does not block. */
    static boolean hasAddress(@Nullable String address) {
        return ADDRESS.equals(address) || (CoreNames.QUEUE_PREFIX + ADDRESS).equals(address);
    }

    /** Runs a request, and returns its reply if it asks for one. Otherwise it throws the request's failure. */
    Optional<Message> handle(ICoreMessage request, byte[] body) {
        rights.require(Right.MANAGE, ADDRESS);
        Optional<MessageBuilder> reply = replyTo(request);
        try {
            Object result = invoke(ManagementRequest.of(request, body));
            return reply.map(builder -> complete(builder, true, result));
        } catch (BrokerException e) {
            return Optional.of(complete(reply.orElseThrow(() -> e), false, CoreErrors.text(e)));
        }
    }

    private Optional<MessageBuilder> replyTo(ICoreMessage request) {
        Object address = request.getObjectProperty("JMSReplyTo");
        if (address == null) {
            return Optional.empty();
        }
        TopicName topic = connection.names.replyTo(address.toString());
        if (topic == null) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "The reply address '" + address + "' does not exist");
        }
        if (!topic.isTemporaryDestination()) {
            rights.require(Right.SEND, topic);
        }
        Message headers = CoreDecoder.decodeHeaders(
                request,
                topic,
                connection.names,
                connection.wire.context().clock().millis());
        return Optional.of(Message.to(topic)
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .correlationId(headers.correlationId() == null ? headers.messageId() : headers.correlationId()));
    }

    private static Message complete(MessageBuilder reply, boolean succeeded, @Nullable Object result) {
        return reply.property(ManagementHelper.HDR_OPERATION_SUCCEEDED.toString(), succeeded)
                .text(StrictJson.writeArray(Collections.singletonList(result)))
                .build();
    }

    private @Nullable Object invoke(ManagementRequest request) {
        String resource = request.resource();
        if (resource.equals(ResourceNames.BROKER)) {
            return new ServerControl(connection, rights, this::queue).invoke(request);
        }
        if (resource.startsWith(ResourceNames.QUEUE)) {
            return queue(resource.substring(ResourceNames.QUEUE.length())).invoke(request);
        }
        throw request.unsupported();
    }

    /** Artemis's right {@code manage} covers the queues that the server declares, so on those it gives the rights of their owner. */
    private QueueControl queue(String name) {
        BrokerSpi broker = connection.wire.context().broker();
        Caller caller = Caller.client(connection.client.vpnName(), connection.client.identity());
        Optional<String> queue = connection.addresses.queue(name);
        EndpointView endpoint = queue.flatMap(
                        found -> broker.routing().endpoints(caller).endpoint(EndpointKind.QUEUE, found))
                .or(() -> connection.addresses.subscription(name))
                .orElseThrow(() ->
                        new BrokerException(ErrorCode.NOT_FOUND, "There is no queue or subscription '" + name + "'"));
        boolean asOwner = !rights.client()
                && queue.filter(DeclarationRefresh.of(broker)::hasQueue).isPresent();
        return new QueueControl(connection, asOwner ? Caller.application(caller.vpnName()) : caller, endpoint);
    }
}
