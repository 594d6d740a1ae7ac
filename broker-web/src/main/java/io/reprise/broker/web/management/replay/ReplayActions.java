package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.spi.GapRefusal;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Starts and cancels replays, and copies single messages from the replay log to an endpoint. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ReplayActions extends EngineResource {
    private static final String ENDPOINT = "action/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}";
    private static final String FORCE_COMPLETE = "forceComplete";
    private static final String MESSAGE = "replicationGroupMsgId";
    private static final String SOURCE = "sourceReplayLogName";

    private final InstantSource clock;

    public ReplayActions(InstantSource clock) {

        this.clock = clock;
    }

    /** Starts a replay. The response gives the actual start and the number of logged messages in the range. */
    @PUT
    @Path(ENDPOINT + "/startReplay")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.CLIENT})
    public Response start(@BeanParam EndpointCall call, @Context HttpServletRequest request, InputStream json) {
        StartReplayBody body = StartReplayBody.read(call.semp(), json, clock);
        boolean operator = RequestRoles.inVpn(call.vpn(), Roles.ADMIN, Roles.OPERATOR);
        Caller caller = operator ? call.managementCaller() : Caller.client(call.vpn(), Callers.of(request, call.vpn()));
        // A client without the permission must not learn the name of the log.
        routing.connect(caller).requirePermission(call.kind(), call.name(), Permission.CONSUME);
        StartReplayBody aligned =
                requireLog(call, body.logName()).map(body::alignedWith).orElse(body);
        return SempResponses.done(
                call.semp(), GapRefusal.naming(StartReplayBody.ACCEPT_GAP, () -> run(call, caller, aligned)));
    }

    private Map<String, Object> run(EndpointCall call, Caller caller, StartReplayBody body) {
        return body.dryRun()
                ? ReplayResponses.previewed(
                        body.request(),
                        replay.preview(caller, call.kind(), call.name(), body.request()),
                        replay.status(caller, call.kind(), call.name()))
                : ReplayResponses.started(
                        body.request(), replay.start(caller, call.kind(), call.name(), body.request()));
    }

    /** Cancels the running replay. It never waits for consumers, so SEMP's {@code forceComplete} has no effect. */
    @PUT
    @Path(ENDPOINT + "/cancelReplay")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response cancel(@BeanParam EndpointCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(FORCE_COMPLETE));
        fields.flag(FORCE_COMPLETE);
        fields.problems().throwIfAny();
        replay.cancel(call.managementCaller(), call.kind(), call.name());
        return SempResponses.done(call.semp());
    }

    /** Appends a copy of a logged message to an endpoint, and returns the copy's id. */
    @PUT
    @Path(ENDPOINT + "/copyMsgFromReplayLog")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response copy(@BeanParam EndpointCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(MESSAGE, SOURCE));
        fields.require(MESSAGE, JsonFields.MESSAGE_ID);
        Optional<ReplicationGroupMsgId> message = fields.messageId(MESSAGE);
        Optional<String> logName = fields.text(SOURCE, "the name of the VPN's replay log");
        fields.problems().throwIfAny();
        requireLog(call, logName);
        ReplicationGroupMsgId copy =
                replay.copy(call.managementCaller(), message.orElseThrow(), call.kind(), call.name());
        return SempResponses.done(call.semp(), Map.of(MESSAGE, copy.format()));
    }

    /** Returns the VPN's only replay log, and throws NOT_FOUND if the request names a different one. */
    private Optional<ReplayLogView> requireLog(EndpointCall call, Optional<String> requestedName) {
        Optional<ReplayLogView> log = replay.logs(call.managementCaller()).replayLogView();
        String existing = log.map(ReplayLogView::name).orElse("");
        if (requestedName.isPresent() && !requestedName.get().equals(existing)) {
            throw BrokerException.refused(
                    ErrorCode.NOT_FOUND,
                    "replay log '" + requestedName.get() + "' of VPN '" + call.vpn() + "'",
                    "does not exist",
                    existing.isEmpty() ? "none, the VPN has no log" : "'" + existing + "', or no name");
        }
        return log;
    }
}
