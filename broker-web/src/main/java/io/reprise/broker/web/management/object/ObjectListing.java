package io.reprise.broker.web.management.object;

import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import java.util.List;

/** A collection of a VPN's named objects, in name order. */
record ObjectListing(ObjectCall call, String api, BrokerSpi broker, VpnObjects objects) implements Listing {
    @Override
    public Columns columns() {
        return call.columns(api);
    }

    @Override
    public Batch readAfter(String afterName, int limit) {
        List<ObjectView> page = objects.page(call.kind(), call.owner(), afterName, limit);
        return Batch.of(page.stream().map(view -> call.row(view, api, broker)).toList(), limit);
    }

    @Override
    public int total() {
        return objects.count(call.kind(), call.owner());
    }
}
