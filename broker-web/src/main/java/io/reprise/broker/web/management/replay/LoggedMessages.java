package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.message.MessageListing;
import io.reprise.broker.web.management.message.Payloads;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;

/** Browses the replay log in either direction, starting from a time or a message. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class LoggedMessages extends EngineResource {
    private static final String COLLECTION =
            "monitor/msgVpns/{vpn}/" + ReplayLogCall.SEGMENT + "/{name}/" + LoggedMessageRows.SEGMENT;

    private final InstantSource clock;

    public LoggedMessages(InstantSource clock) {

        this.clock = clock;
    }

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam ReplayLogCall call) {
        LoggedMessageRows rows = new LoggedMessageRows(call, log(call), call.maySeePayloads());
        return ListQuery.respond(call.semp(), LoggedMessageListing.PARAMETERS, (parameters, problems) -> {
            LoggedMessageListing.SortOrder order = LoggedMessageListing.SortOrder.read(
                    parameters, broker().administration(call.vpn()).vpn().origin(), clock, problems);
            return new LoggedMessageListing(rows.log(), rows, order);
        });
    }

    @GET
    @Path(COLLECTION + "/{msgId}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam ReplayLogCall call, @PathParam("msgId") String text) {
        LoggedMessageRows rows = new LoggedMessageRows(call, log(call), call.maySeePayloads());
        ObjectQuery query = ObjectQuery.read(call.semp(), rows.columns());
        long msgId = MessageListing.parseMsgId(text);
        Row row = rows.log().after(msgId - 1, 1).stream()
                .filter(message -> message.msgId() == msgId)
                .findFirst()
                .map(rows::row)
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND, "message " + msgId + " is not in " + call.description()));
        return query.respond(rows.loadDetails(row)).build();
    }

    @GET
    @Path(COLLECTION + "/{msgId}/payload")
    @Produces(MediaType.WILDCARD)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response payload(@BeanParam ReplayLogCall call, @PathParam("msgId") String text) {
        long msgId = MessageListing.parseMsgId(text);
        return Payloads.respond(
                call,
                "message " + msgId + " in " + call.description(),
                () -> log(call).message(msgId));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/" + ReplayLogCall.SEGMENT + "/{name}/timeline")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response timeline(@BeanParam ReplayLogCall call) {
        return LogTimeline.respond(call.semp(), log(call), clock);
    }

    private ReplayLog log(ReplayLogCall call) {
        ReplayLogAdministration vpn = replay.logs(call.managementCaller());
        call.requireLog(vpn);
        return vpn.replayLog();
    }
}
