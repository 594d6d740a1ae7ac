package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import java.util.List;

/** A delivery that knows its endpoint. Thread-safe. */
public interface EndpointDelivery {
    /** Returns the endpoint's name, or the alias by which the consumer bound. */
    String endpointName();

    /** Returns an empty string unless all deliveries are known to come from one endpoint. */
    static String commonEndpointName(List<Delivery> deliveries) {
        String first = deliveries.isEmpty() ? "" : nameOf(deliveries.get(0));
        for (Delivery delivery : deliveries) {
            if (!nameOf(delivery).equals(first)) {
                return "";
            }
        }
        return first;
    }

    private static String nameOf(Delivery delivery) {
        return delivery instanceof EndpointDelivery known ? known.endpointName() : "";
    }
}
