package io.reprise.broker.web.push;

import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.push.RestDeliveryPointAttributes;
import io.reprise.broker.web.broker.ObjectPages;
import java.util.List;
import java.util.stream.Stream;

/** A REST delivery point's configuration, with consumers and bindings in name order, for comparison. Immutable. */
record DeliveryPointConfig(String vpn, ObjectView point, List<ObjectView> consumers, List<ObjectView> bindings) {

    static List<DeliveryPointConfig> of(String vpn, VpnObjects objects) {
        return readAll(objects, ObjectKind.REST_DELIVERY_POINT, "").stream()
                .map(point -> new DeliveryPointConfig(
                        vpn,
                        point,
                        readAll(objects, ObjectKind.REST_CONSUMER, point.name().name()),
                        readAll(objects, ObjectKind.QUEUE_BINDING, point.name().name())))
                .toList();
    }

    private static List<ObjectView> readAll(VpnObjects objects, ObjectKind kind, String parent) {
        return ObjectPages.stream(objects, kind, parent).toList();
    }

    ObjectName name() {
        return point.name();
    }

    boolean isEnabled() {
        return point.values().get(RestDeliveryPointAttributes.ENABLED)
                && !point.values().get(RestDeliveryPointAttributes.PAUSED);
    }

    Stream<ObjectName> names() {
        return Stream.concat(Stream.of(point), Stream.concat(consumers.stream(), bindings.stream()))
                .map(ObjectView::name);
    }
}
