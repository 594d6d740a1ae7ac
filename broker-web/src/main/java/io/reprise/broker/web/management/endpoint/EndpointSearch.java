package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.Where;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The endpoints that match {@code search}, in the order that {@code sort} names. Every endpoint's name and rank are
 * read once, but full rows only for the requested page.
 *
 * @param byPosition the matches by a key made of their sort value (rank) and name; the key serves as the paging cursor
 */
record EndpointSearch(EndpointListing all, NavigableMap<String, EndpointView> byPosition) implements Listing {
    static final Set<String> PARAMETERS = Set.of("search", "sort");

    static Listing open(EndpointListing all, QueryParameters parameters, Problems problems) {
        String search = Objects.requireNonNullElse(parameters.get("search"), "").toLowerCase(Locale.ROOT);
        String sort = Objects.requireNonNullElse(parameters.get("sort"), "name");
        VpnEndpoints vpn = all.vpn();
        return switch (sort) {
            case "name" -> search.isEmpty() ? all : ranked(all, search, view -> 0);
            case "depth" ->
                ranked(
                        all,
                        search,
                        view -> Long.MAX_VALUE
                                - vpn.endpointStatistics(view.kind(), view.name())
                                        .totalMsgCount());
            case "age" ->
                ranked(
                        all,
                        search,
                        view -> emptyLast(
                                vpn.endpointStatistics(view.kind(), view.name()).oldestMsgId()));
            default -> {
                problems.addInvalid("parameter sort", "'" + sort + "'", "name, depth, age");
                yield all;
            }
        };
    }

    private static long emptyLast(long oldest) {
        return oldest == 0 ? Long.MAX_VALUE : oldest;
    }

    private static Listing ranked(EndpointListing all, String search, ToLongFunction<EndpointView> rank) {
        NavigableMap<String, EndpointView> matches = new TreeMap<>();
        for (EndpointView view : all.views()) {
            if (view.name().toLowerCase(Locale.ROOT).contains(search)) {
                EndpointListing.unlessDeleted(view, rank::applyAsLong)
                        .ifPresent(value -> matches.put(HexFormat.of().toHexDigits(value) + view.name(), view));
            }
        }
        return new EndpointSearch(all, matches);
    }

    @Override
    public Columns columns() {
        return all.columns();
    }

    @Override
    public Listing reducedTo(Where where, Set<String> attributes) {
        return new EndpointSearch(all.reducedTo(where, attributes), byPosition);
    }

    @Override
    public int countMatching(Where where) {
        return all.countMatching(where, byPosition.values());
    }

    @Override
    public Batch readAfter(String position, int limit) {
        List<Row> rows = new ArrayList<>();
        String last = "";
        for (Map.Entry<String, EndpointView> match :
                byPosition.tailMap(position, false).entrySet()) {
            if (rows.size() == limit) {
                return new Batch(rows, last, false);
            }
            last = match.getKey();
            all.row(match.getValue()).ifPresent(row -> rows.add(row.withName(match.getKey())));
        }
        return new Batch(rows, last, true);
    }

    @Override
    public int total() {
        return byPosition.size();
    }
}
