package io.reprise.broker.it.trace;

import static java.util.Objects.requireNonNull;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Application;
import org.jspecify.annotations.Nullable;

/** Sends the request's text to the queue that its path names. Like the beans, it has no tracing code. */
@Path("{queue}")
@RequestScoped
public class OrderResource {
    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private @Nullable ConnectionFactory factory;

    @ApplicationPath("send")
    public static class Root extends Application {}

    @POST
    public void send(
            @PathParam("queue") String queue,
            @QueryParam("traceparent") @Nullable String parent,
            @QueryParam("baggage") @Nullable String baggage,
            String text) {
        try (JMSContext context = requireNonNull(factory).createContext()) {
            JMSProducer producer = context.createProducer().setJMSCorrelationID("order-1");
            if (parent != null) {
                producer.setProperty("traceparent", parent);
            }
            if (baggage != null) {
                producer.setProperty("baggage", baggage);
            }
            producer.send(context.createQueue(queue), text);
        }
    }
}
