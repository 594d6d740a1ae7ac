package io.reprise.broker.it.erasure;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** A message whose body, properties and correlation id all start with its customer's name. */
record Marked(String customer, String protocol, String place) {

    static final String ERASED = "ErasedCustomer";
    static final String KEPT = "KeptCustomer";

    static List<Marked> pair(String protocol, String place) {
        return List.of(new Marked(ERASED, protocol, place), new Marked(KEPT, protocol, place));
    }

    String topic() {
        return place + "/" + protocol + (customer.equals(KEPT) ? "/1" : "/2");
    }

    String marker(String part) {
        return String.join("-", customer, protocol, place, part);
    }

    String body() {
        return marker("body").repeat(place.equals("large") ? 45_000 : 1);
    }

    Map<String, String> properties() {
        return Map.of("customer", customer, "key", marker("key"), "JMS_Reprise_DuplicateId", marker("duplicate"));
    }

    void send(JMSContext context) {
        JMSProducer producer = context.createProducer().setJMSCorrelationID(marker("correlation"));
        properties().forEach(producer::setProperty);
        producer.send(context.createTopic(topic()), body().getBytes(StandardCharsets.UTF_8));
    }
}
