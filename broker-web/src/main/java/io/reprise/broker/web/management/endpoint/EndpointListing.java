package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The endpoints of one kind in one VPN. One for which {@code toRow} throws NOT_FOUND is skipped. */
public record EndpointListing(VpnEndpoints vpn, EndpointKind kind, Columns columns, Function<EndpointView, Row> toRow)
        implements Listing {
    @Override
    public Batch readAfter(String afterName, int limit) {
        List<EndpointView> views = vpn.endpoints(kind, afterName, limit);
        List<Row> rows = new ArrayList<>(views.size());
        for (EndpointView view : views) {
            ignoreNotFound(() -> rows.add(toRow.apply(view)));
        }
        String lastName = views.isEmpty() ? "" : views.get(views.size() - 1).name();
        return new Batch(rows, lastName, views.size() < limit);
    }

    @Override
    public int total() {
        return vpn.endpointCount(kind);
    }

    static void ignoreNotFound(Runnable read) {
        try {
            read.run();
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                throw e;
            }
        }
    }
}
