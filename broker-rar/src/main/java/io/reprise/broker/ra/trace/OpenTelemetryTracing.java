package io.reprise.broker.ra.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.TraceContext;
import io.reprise.broker.model.topic.TopicName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The spans that docs/tracing.md describes. */
final class OpenTelemetryTracing implements Tracing {
    private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();
    private static final FieldGetter FIELDS = new FieldGetter();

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
        ApplicationTracers.Parts application = tracers.of(Thread.currentThread().getContextClassLoader());
        SpanBuilder builder = describe("send", message, application.tracer());
        Span span = (chosen
                        ? builder.setSpanKind(SpanKind.CLIENT).addLink(carried)
                        : builder.setSpanKind(SpanKind.PRODUCER))
                .startSpan();
        Message sent = chosen ? message : withFieldsOf(application.propagators(), span, withContextOf(span, message));
        return new Send(sent, new RunningSpan(span, Scope.noop()));
    }

    /** The W3C context comes first, because every protocol carries it, whichever propagators the server has. */
    @Override
    @SuppressWarnings("MustBeClosedChecker") // RunningSpan.end closes the scope.
    public Operation process(Message message, Class<?> bean, String endpointName) {
        ApplicationTracers.Parts application = tracers.of(bean.getClassLoader());
        Context received = application.propagators().extract(Context.root(), message.properties(), FIELDS);
        SpanContext carried = carriedBy(message);
        SpanContext sender =
                carried.isValid() ? carried : Span.fromContext(received).getSpanContext();
        Span span = describe("process", message, application.tracer())
                .setAttribute("reprise.endpoint", endpointName)
                .setAttribute("reprise.bean", bean.getName())
                .setSpanKind(SpanKind.CONSUMER)
                .setParent(received.with(Span.wrap(sender)))
                .addLink(sender)
                .startSpan();
        return new RunningSpan(span, received.with(span).makeCurrent());
    }

    private static SpanBuilder describe(String operation, Message message, Tracer tracer) {
        TopicName topic = message.topic();
        String destination = topic.isQueueTopic() ? topic.queueName() : topic.text();
        boolean temporary = topic.isTemporaryDestination();
        SpanBuilder span = tracer.spanBuilder(temporary ? operation : operation + " " + destination)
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
                .map(context -> Span.fromContext(W3C.extract(Context.root(), context.fields(), FIELDS))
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

    /** Adds the propagators' other fields, such as baggage. A property of the same name may be the application's own data, so it stays. */
    private static Message withFieldsOf(TextMapPropagator propagators, Span span, Message message) {
        Map<String, Object> added = new LinkedHashMap<>();
        propagators.inject(Context.current().with(span), added, (carrier, name, value) -> {
            if (!W3C.fields().contains(name) && !message.properties().containsKey(name)) {
                added.put(name, value);
            }
        });
        if (added.isEmpty()) {
            return message;
        }
        Map<String, Object> properties = new LinkedHashMap<>(message.properties());
        properties.putAll(added);
        return message.withProperties(properties);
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

    private static final class FieldGetter implements TextMapGetter<Map<String, ?>> {
        @Override
        public Iterable<String> keys(Map<String, ?> fields) {
            return fields.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, ?> fields, String name) {
            return fields != null && fields.get(name) instanceof String text ? text : null;
        }
    }
}
