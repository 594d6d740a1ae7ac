package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.management.replay.ReplayLogCall;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PathParam;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The path and headers of a request for the subscriptions of a {@link Spool}. */
public final class SubscriptionCall extends SpoolCall {
    @PathParam("filters")
    private String segment = "";

    @PathParam("filter")
    String filter = "";

    @Override
    Spool<?> spool(RoutingSpi routing, Replay replay, BrokerSpi broker) {
        if (isLog() != segment.equals(ReplayLogCall.FILTERS)) {
            throw new NotFoundException();
        }
        return super.spool(routing, replay, broker);
    }

    String filterKind() {
        return isLog() ? "topic filter subscription" : "subscription";
    }

    String filterAttribute() {
        return isLog() ? "topicFilterSubscription" : "subscriptionTopic";
    }

    TopicFilter requireFilter(Spool<?> spool) {
        return requireStored(spool).filters().stream()
                .filter(stored -> stored.text().equals(filter))
                .findFirst()
                .orElseThrow(() -> new BrokerException(ErrorCode.NOT_FOUND, filterDescription() + " does not exist"));
    }

    @Override
    Preconditions preconditions() {
        return preconditions(filterDescription());
    }

    private String filterDescription() {
        return filterKind() + " '" + filter + "' of " + description();
    }

    Columns columns(String api) {
        Columns columns = Columns.none()
                .and(VPN_NAME, String.class)
                .and(nameAttribute(), String.class)
                .and(filterAttribute(), String.class);
        return api.equals("monitor") ? columns.and("warning", String.class) : columns;
    }

    Row row(String api, TopicFilter shown) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VPN_NAME, vpn());
        attributes.put(nameAttribute(), name);
        attributes.put(filterAttribute(), shown.text());
        if (api.equals("monitor")) {
            attributes.put("warning", shown.warning().orElse(""));
        }
        Map<String, String> links = links(List.of(), api, collection, name, segment, shown.text());
        links.put(nameAttribute().replace("Name", "Uri"), link(api, collection, name));
        return new Row(shown.text(), attributes, links);
    }
}
