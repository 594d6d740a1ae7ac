package io.reprise.broker.web.management.message;

import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.Map;

/** The snapshots (last retained message of each topic) of a VPN, in topic order. Content is read only for the rows that are returned. */
public record SnapshotListing(VpnCall call, VpnSpi vpn, AdministrationSpi administration, boolean showsPayloads)
        implements Listing {
    static final String SEGMENT = "snapshots";
    static final String SUBJECT = "subject";

    private static final AttributeTable<SnapshotView> METADATA = new AttributeTable<SnapshotView>(VpnCall.VPN_NAME)
            .text(SUBJECT, SnapshotView::subject)
            .number("msgId", SnapshotView::msgId)
            .number("spooledTime", view -> view.takenInMillis() / 1_000)
            .flag("inMemory", SnapshotView::inMemory);

    public static Columns columns(boolean showsPayloads) {
        return MessageContentFields.addTo(METADATA.columns(), showsPayloads);
    }

    @Override
    public Columns columns() {
        return columns(showsPayloads);
    }

    @Override
    public Columns searchableColumns() {
        return METADATA.columns();
    }

    @Override
    public Batch readAfter(String afterName, int limit) {
        List<SnapshotView> page = administration.snapshots(afterName, limit);
        return Batch.of(page.stream().map(this::row).toList(), limit);
    }

    @Override
    public boolean countsMatching() {
        return false;
    }

    @Override
    public int total() {
        return Math.toIntExact(
                Math.min(Integer.MAX_VALUE, vpn.live().statistics().snapshots()));
    }

    Row row(SnapshotView view) {
        Map<String, Object> attributes = METADATA.read(view, vpn.name());
        String uri = call.link("monitor", SEGMENT, view.subject());
        return new Row(view.subject(), attributes, Payloads.links(uri));
    }

    /** Adds the content attributes, unless the snapshot has been deleted in the meantime. */
    @Override
    public Row loadDetails(Row row) {
        return vpn.live()
                .snapshot(TopicName.of(row.name()))
                .map(snapshot -> MessageContentFields.addTo(row, snapshot.message(), showsPayloads))
                .orElse(row);
    }
}
