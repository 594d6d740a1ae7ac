package io.reprise.broker.ra.jms;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.ra.trace.Tracing;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;

/** Records a send as a span, which ends when the call returns. An {@link ImmediateProvider} has completed the request by then. */
record TracedSend(AsyncResult request, Tracing.Operation span) implements AsyncResult {

    /** Puts the trace context into the message to store. The application's own message is not changed. */
    static void run(
            Tracing tracing,
            JmsOutboundMessageDispatch envelope,
            AsyncResult request,
            BiConsumer<JmsOutboundMessageDispatch, AsyncResult> send) {
        Tracing.Send traced = tracing.send((Message) envelope.getPayload());
        try {
            envelope.setPayload(traced.message());
            send.accept(envelope, new TracedSend(request, traced.operation()));
        } finally {
            traced.operation().end();
        }
    }

    @Override
    public void onFailure(ProviderException failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        span.fail(cause.getClass().getName(), String.valueOf(cause.getMessage()));
        request.onFailure(failure);
    }

    @Override
    public void onSuccess() {
        request.onSuccess();
    }

    @Override
    public boolean isComplete() {
        return request.isComplete();
    }
}
