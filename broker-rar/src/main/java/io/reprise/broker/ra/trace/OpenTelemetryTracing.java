package io.reprise.broker.ra.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TraceContext;
import io.reprise.broker.model.topic.TopicName;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The spans that docs/tracing.md describes. */
final class OpenTelemetryTracing implements Tracing {
    private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

    private final ApplicationTracers tracers = new ApplicationTracers();

    /**
     * A context from the current trace belongs to a received message that is being forwarded, and is replaced. Any other is the
     * application's choice, so the message keeps it and the span links to it.
     */
    @Override
    public Send send(Message message) {
        SpanContext carried = carriedBy(message);
        boolean chosen = carried.isValid()
                && !carried.getTraceId().equals(Span.current().getSpanContext().getTraceId());
        SpanBuilder builder = describe("send", message, Thread.currentThread().getContextClassLoader());
        Span span = (chosen
                        ? builder.setSpanKind(SpanKind.CLIENT).addLink(carried)
                        : builder.setSpanKind(SpanKind.PRODUCER))
                .startSpan();
        return new Send(chosen ? message : withContextOf(span, message), new RunningSpan(span, Scope.noop()));
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // RunningSpan.end closes the scope.
    public Operation process(Message message, ClassLoader application) {
        SpanContext sender = carriedBy(message);
        Span span = describe("process", message, application)
                .setSpanKind(SpanKind.CONSUMER)
                .setParent(Context.root().with(Span.wrap(sender)))
                .addLink(sender)
                .startSpan();
        return new RunningSpan(span, Context.root().with(span).makeCurrent());
    }

    private SpanBuilder describe(String operation, Message message, ClassLoader application) {
        TopicName topic = message.topic();
        String destination = topic.isQueueTopic() ? topic.queueName() : topic.text();
        boolean temporary = topic.isTemporaryDestination();
        SpanBuilder span = tracers.of(application)
                .spanBuilder(temporary ? operation : operation + " " + destination)
                .setAttribute("messaging.system", "jms")
                .setAttribute("messaging.operation.name", operation)
                .setAttribute("messaging.operation.type", operation)
                .setAttribute("messaging.destination.name", destination);
        if (temporary) {
            span.setAttribute("messaging.destination.temporary", true);
        }
        if (message.messageId() != null) {
            span.setAttribute("messaging.message.id", message.messageId());
        }
        if (message.correlationId() != null) {
            span.setAttribute("messaging.message.conversation_id", message.correlationId());
        }
        return span;
    }

    /** Returns an invalid context if the message has none. */
    private static SpanContext carriedBy(Message message) {
        return TraceContext.of(message)
                .map(context -> Span.fromContext(W3C.extract(Context.root(), context.fields(), new FieldGetter()))
                        .getSpanContext())
                .orElse(SpanContext.getInvalid());
    }

    private static Message withContextOf(Span span, Message message) {
        Map<String, String> fields = new HashMap<>();
        W3C.inject(Context.root().with(span), fields, (carrier, name, value) -> fields.put(name, value));
        return TraceContext.parse(fields.get(TraceContext.PARENT), fields.get(TraceContext.STATE))
                .map(context -> context.applyTo(message))
                .orElse(message);
    }

    private record RunningSpan(Span span, Scope scope) implements Operation {
        @Override
        public void fail(String errorType, String description) {
            span.setAttribute("error.type", errorType).setStatus(StatusCode.ERROR, description);
        }

        @Override
        public void end() {
            scope.close();
            span.end();
        }
    }

    private static final class FieldGetter implements TextMapGetter<Map<String, String>> {
        @Override
        public Iterable<String> keys(Map<String, String> fields) {
            return fields.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> fields, String name) {
            return fields == null ? null : fields.get(name);
        }
    }
}
