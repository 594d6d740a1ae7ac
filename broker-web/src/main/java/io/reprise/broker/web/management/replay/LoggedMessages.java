package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.MessageLineWriter;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.message.MessageListing;
import io.reprise.broker.web.management.message.Payloads;
import io.reprise.broker.web.management.message.SearchQuery;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.undertow.ClientConnection;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.time.InstantSource;

/** Browses the replay log in either direction, starting from a time or a message. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class LoggedMessages extends EngineResource {
    private static final String COLLECTION =
            "monitor/msgVpns/{vpn}/" + ReplayLogCall.SEGMENT + "/{name}/" + LoggedMessageRows.SEGMENT;

    private static final System.Logger LOG = SafeLogger.of(LoggedMessages.class);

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
            return new LoggedMessageListing(
                    rows.log(),
                    rows,
                    order,
                    LogSearchRange.read(parameters, clock, problems),
                    SearchQuery.read(parameters, problems));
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

    /** An export that fails ends with a broken connection, so that no client takes a part for the whole. */
    @GET
    @Path("monitor/msgVpns/{vpn}/" + ReplayLogCall.SEGMENT + "/{name}/export")
    @Produces(MediaType.WILDCARD)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response export(@BeanParam ReplayLogCall call) {
        Payloads.requireAccess(call);
        long origin = broker().administration(call.vpn()).vpn().origin();
        LogExport export = LogExport.read(call.semp().parameters(), log(call), origin, clock);
        StreamingOutput lines = out -> {
            try {
                export.writeTo(new MessageLineWriter(out));
            } catch (RuntimeException failure) {
                LOG.log(System.Logger.Level.WARNING, "An export of " + call.description() + " failed: " + failure);
                out.flush();
                ClientConnection.abortResponse();
            }
        };
        Response.ResponseBuilder response = Response.ok(lines);
        export.warning().ifPresent(text -> response.header("Reprise-Warning", text));
        return Payloads.asDownload(response, "application/jsonl");
    }

    private ReplayLog log(ReplayLogCall call) {
        ReplayLogAdministration vpn = replay.logs(call.managementCaller());
        call.requireLog(vpn);
        return vpn.replayLog();
    }
}
