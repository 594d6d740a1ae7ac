package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.Where;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The endpoints of one kind in one VPN. One that is deleted while it is read is skipped. */
public final class EndpointListing implements Listing {
    private final VpnEndpoints vpn;
    private final EndpointRows rows;
    private final Predicate<EndpointView> filter;
    private final Function<EndpointView, Row> toRow;

    public EndpointListing(VpnEndpoints vpn, EndpointRows rows) {
        this(vpn, rows, view -> true, rows.withAttributes(rows.columns().names()));
    }

    private EndpointListing(
            VpnEndpoints vpn, EndpointRows rows, Predicate<EndpointView> filter, Function<EndpointView, Row> toRow) {
        this.vpn = vpn;
        this.rows = rows;
        this.filter = filter;
        this.toRow = toRow;
    }

    @Override
    public Columns columns() {
        return rows.columns();
    }

    @Override
    public EndpointListing reducedTo(Where where, Set<String> attributes) {
        return new EndpointListing(vpn, rows, rows.matching(where), rows.withAttributes(attributes));
    }

    @Override
    public Batch readAfter(String afterName, int limit) {
        List<EndpointView> views = vpn.endpoints(rows.kind(), afterName, limit);
        List<Row> batch = new ArrayList<>();
        views.forEach(view -> row(view).ifPresent(batch::add));
        String lastName = views.isEmpty() ? "" : views.get(views.size() - 1).name();
        return new Batch(batch, lastName, views.size() < limit);
    }

    @Override
    public int total() {
        return vpn.endpointCount(rows.kind());
    }

    @Override
    public int countMatching(Where where) {
        return countMatching(where, views());
    }

    int countMatching(Where where, Collection<EndpointView> views) {
        Predicate<EndpointView> matches = rows.matching(where);
        return (int) views.stream()
                .filter(view -> unlessDeleted(view, matches::test).orElse(false))
                .count();
    }

    VpnEndpoints vpn() {
        return vpn;
    }

    List<EndpointView> views() {
        return vpn.endpoints(rows.kind(), "", Integer.MAX_VALUE);
    }

    /** Empty if the endpoint is filtered out or deleted. */
    Optional<Row> row(EndpointView view) {
        return unlessDeleted(view, filter::test).orElse(false) ? unlessDeleted(view, toRow) : Optional.empty();
    }

    static <T> Optional<T> unlessDeleted(EndpointView view, Function<EndpointView, T> read) {
        try {
            return Optional.of(read.apply(view));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
