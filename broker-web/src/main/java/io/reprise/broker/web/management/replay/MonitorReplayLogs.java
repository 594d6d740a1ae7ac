package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.CollectionCounts;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;

/** The monitor API for a VPN's replay log: its size, time range and counters. Times are Unix seconds. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class MonitorReplayLogs extends EngineResource {
    private static final String COLLECTION = "monitor/msgVpns/{vpn}/" + ReplayLogCall.SEGMENT;
    public static final Columns COLUMNS =
            ReplayLogCall.columns().and(statistics(0).columns());

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam ReplayLogCall call) {
        ReplayLogAdministration vpn = replay.logs(call.managementCaller());
        return ListQuery.respond(
                call.semp(),
                new RowListing(
                        COLUMNS,
                        vpn.replayLogView().stream()
                                .map(view -> row(call, vpn, view))
                                .toList()));
    }

    @GET
    @Path(COLLECTION + "/{name}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam ReplayLogCall call) {
        ObjectQuery query = ObjectQuery.read(call.semp(), COLUMNS);
        ReplayLogAdministration vpn = replay.logs(call.managementCaller());
        return query.respond(row(call, vpn, call.requireLog(vpn))).build();
    }

    /** @param origin the part of a replication group message id that identifies the VPN */
    private static AttributeTable<ReplayLogStatus> statistics(long origin) {
        return new AttributeTable<ReplayLogStatus>()
                .number("createdTime", status -> status.createdMillis() / 1_000)
                .number("spoolUsageBytes", ReplayLogStatus::usageBytes)
                .number("msgSpoolUsage", ReplayLogStatus::usageBytes)
                .number(CollectionCounts.MSGS, ReplayLogStatus::messages)
                .number("spooledMsgCount", ReplayLogStatus::messages)
                .number("oldestMsgId", ReplayLogStatus::oldestMsgId)
                .text("oldestReplicationGroupMsgId", status -> formatId(origin, status.oldestMsgId()))
                .number("oldestSpooledTime", status -> status.oldestTimeMillis() / 1_000)
                .number("trimmedBeforeTime", status -> (status.trimmedBeforeMillis() + 999) / 1_000)
                .number("newestMsgId", ReplayLogStatus::newestMsgId)
                .text("newestReplicationGroupMsgId", status -> formatId(origin, status.newestMsgId()))
                .number("newestSpooledTime", status -> status.newestTimeMillis() / 1_000)
                .number("loggedMsgs", ReplayLogStatus::loggedMsgs)
                .number("trimmedMsgs", ReplayLogStatus::trimmedMsgs)
                .number("discardReplayLogOverQuota", ReplayLogStatus::overQuotaMsgs)
                .number("loggedMsgsLastMinute", ReplayLogStatus::loggedMsgsLastMinute)
                .number("trimmedMsgsLastMinute", ReplayLogStatus::trimmedMsgsLastMinute)
                .number("loggedBytes", ReplayLogStatus::loggedBytes)
                .number("trimmedBytes", ReplayLogStatus::trimmedBytes)
                .number("loggedBytesLastMinute", ReplayLogStatus::loggedBytesLastMinute)
                .number("trimmedBytesLastMinute", ReplayLogStatus::trimmedBytesLastMinute);
    }

    private Row row(ReplayLogCall call, ReplayLogAdministration vpn, ReplayLogView view) {
        ReplayLogStatus status = vpn.replayLog().status();
        long origin = broker().administration(call.vpn()).vpn().origin();
        Map<String, Object> attributes = call.attributes(view);
        attributes.putAll(statistics(origin).read(status));
        return new Row(
                view.name(),
                attributes,
                call.logLinks(List.of(ReplayLogCall.FILTERS, "msgs", "timeline", "export"), "monitor", view.name()));
    }

    /** Returns an empty string for id 0, which means that there is no such message. */
    private static String formatId(long origin, long msgId) {
        return msgId == 0 ? "" : new ReplicationGroupMsgId(origin, msgId).format();
    }
}
