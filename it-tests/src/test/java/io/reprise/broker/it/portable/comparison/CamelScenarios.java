package io.reprise.broker.it.portable.comparison;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.camel.AsyncProducer;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;

/** Camel's routes and its three kinds of reply queue. */
final class CamelScenarios extends Scenarios {
    private static final String WORK = "jms:comparison.work";
    private static final String REPLY_TO = "replyTo=comparison.replies";

    private interface Scenario {
        Object run(CamelContext camel) throws Exception;
    }

    @Override
    void run() {
        for (String option : List.of(
                "replyToType=Temporary",
                REPLY_TO,
                REPLY_TO + "&replyToType=Exclusive",
                REPLY_TO + "&useMessageIDAsCorrelationID=true")) {
            observeCamel(
                    "request with " + option,
                    camel -> camel.createProducerTemplate().requestBody("jms:comparison.requests?" + option, "m"));
        }
        observeCamel("transacted route that fails once", this::route);
        observeCamel("with 80 open requests", camel -> openRequests(camel, 80));
        observeCamel("with 1,000 open requests", camel -> openRequests(camel, 1_000));
    }

    private void observeCamel(String name, Scenario scenario) {
        observe("Camel " + name, () -> {
            try (CamelContext camel = new DefaultCamelContext()) {
                JmsComponent jms = JmsComponent.jmsComponent(factory);
                jms.getConfiguration().setReceiveTimeout(100);
                jms.getConfiguration().setRequestTimeout(6 * WAIT_MILLIS);
                camel.addComponent("jms", jms);
                camel.start();
                return scenario.run(camel);
            }
        });
    }

    private Object route(CamelContext camel) throws Exception {
        RouteBuilder.addRoutes(
                camel,
                routes -> routes.from(WORK + "?transacted=true")
                        .process(exchange -> {
                            if (!exchange.getIn().getHeader("JMSRedelivered", Boolean.class)) {
                                throw new IllegalStateException("The first delivery fails");
                            }
                        })
                        .to("jms:comparison.replies"));
        camel.createProducerTemplate()
                .sendBodyAndHeaders(
                        WORK, "m", Map.of("trace-id", "t", "a.b", 1, "amount", BigDecimal.TEN, "grade", 'A'));
        var received = camel.createConsumerTemplate()
                .receive("jms:comparison.replies", WAIT_MILLIS)
                .getIn();
        return Stream.of("trace-id", "a.b", "amount", "grade")
                .map(received::getHeader)
                .toList();
    }

    /** No request is answered before all are open. Returns how many get their own answer. */
    private Object openRequests(CamelContext camel, int count) throws Exception {
        Endpoint endpoint = camel.getEndpoint(WORK + "?" + REPLY_TO);
        AsyncProducer producer = endpoint.createAsyncProducer();
        camel.addService(producer);
        List<CompletableFuture<Exchange>> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Exchange exchange = endpoint.createExchange(ExchangePattern.InOut);
            exchange.getIn().setBody("" + i);
            answers.add(producer.processAsync(exchange));
        }
        try (JMSContext responder = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = responder.createConsumer(work);
            for (int i = 0; i < count; i++) {
                ResponderBean.reply(responder, consumer.receive(WAIT_MILLIS));
            }
            responder.commit();
        }
        int correct = 0;
        for (int i = 0; i < count; i++) {
            correct += ("re " + i)
                            .equals(answers.get(i)
                                    .get(WAIT_MILLIS, TimeUnit.MILLISECONDS)
                                    .getMessage()
                                    .getBody())
                    ? 1
                    : 0;
        }
        return correct;
    }
}
