package io.reprise.broker.web.management.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.AuditLog;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SearchTime;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists the messages of an endpoint, and acts on a single message. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class Messages extends EngineResource {
    private static final String COLLECTION = "msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/msgs";
    private static final String MONITOR = "monitor/" + COLLECTION;
    private static final String ACTION = "action/" + COLLECTION + "/{msgId}/";
    private static final String TEXT = "text";
    private static final String TARGET_QUEUE = "queueName";

    @GET
    @Path(MONITOR)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam EndpointCall call) {
        return ListQuery.respond(
                call.semp(),
                Set.of("content", "order", SearchQuery.SELECTOR, SearchTime.PARAMETER),
                (parameters, problems) -> {
                    boolean content = parameters.flag("content", problems);
                    if (content) {
                        Payloads.requireAccess(call);
                    }
                    boolean newestFirst = parameters
                            .oneOf("order", problems, "asc", "desc")
                            .orElse("asc")
                            .equals("desc");
                    return new MessageListing(
                            call.messages(routing, redelivery),
                            call,
                            content,
                            SearchQuery.read(parameters, problems),
                            DeadLetterFilter.NONE,
                            newestFirst);
                });
    }

    @GET
    @Path(MONITOR + "/{msgId}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam EndpointCall call, @PathParam("msgId") String msgId) {
        MessageListing listing = new MessageListing(
                call.messages(routing, redelivery), call, call.maySeePayloads(), null, DeadLetterFilter.NONE, false);
        ObjectQuery query = ObjectQuery.read(call.semp(), listing.columns());
        MessageView message = require(call, listing.messages(), MessageListing.parseMsgId(msgId));
        Row row = MessageRows.rows(call, List.of(message), listing.messages()).get(0);
        return query.respond(listing.withContent() ? listing.loadDetails(row) : row)
                .build();
    }

    @GET
    @Path(MONITOR + "/{msgId}/payload")
    @Produces(MediaType.WILDCARD)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response payload(@BeanParam EndpointCall call, @PathParam("msgId") String text) {
        long msgId = MessageListing.parseMsgId(text);
        return Payloads.respond(
                call,
                "message " + msgId + " on " + call.description(),
                () -> call.messages(routing, redelivery).content(msgId));
    }

    /** Deletes or dead-letters a message, after its running attempt if it has one. */
    @PUT
    @Path(ACTION + "{removal:delete|deadLetter}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response remove(
            @BeanParam EndpointCall call,
            @PathParam("msgId") String msgId,
            @PathParam("removal") String removal,
            InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        return apply(
                call, msgId, removal.equals("delete") ? new MessageAction.Delete() : new MessageAction.DeadLetter());
    }

    @PUT
    @Path(ACTION + "move")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response move(@BeanParam EndpointCall call, @PathParam("msgId") String msgId, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(TARGET_QUEUE));
        fields.require(TARGET_QUEUE, "the name of a queue");
        Optional<String> queue = fields.text(TARGET_QUEUE, "the name of a queue");
        fields.problems().throwIfAny();
        return apply(call, msgId, new MessageAction.Move(queue.orElseThrow()));
    }

    /** The caller reads one message and sends another, so it needs both rights besides an operator's. */
    @PUT
    @Path(ACTION + "editAndRetry")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response editAndRetry(
            @BeanParam EndpointCall call,
            @PathParam("msgId") String id,
            @Context HttpServletRequest request,
            InputStream json) {
        Payloads.requireAccess(call);
        if (!Callers.isClient(call.vpn())) {
            throw new BrokerException(ErrorCode.ACCESS_DENIED, "editing a message requires the role " + Roles.CLIENT);
        }
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(TEXT));
        fields.require(TEXT, "the corrected body");
        Optional<String> text = fields.text(TEXT, "the corrected body");
        fields.problems().throwIfAny();
        long msgId = MessageListing.parseMsgId(id);
        EndpointActions.requireQueue(call);
        EndpointMessages messages = call.messages(routing, redelivery);
        MessageView original = require(call, messages, msgId);
        Callers.vpn(broker(), routing, call.vpn(), request)
                .requirePublish(Message.to(TopicName.of(original.topic())).build());
        List<String> warnings = recoveryWarnings(call, original);
        long newMsgId = messages.editAndRetry(msgId, text.orElseThrow());
        AuditLog.detail(
                Callers.of(request, call.vpn()).username(),
                "replaced message " + msgId + " on " + call.description() + " with the edited message " + newMsgId);
        return SempResponses.done(call.semp(), Map.of("msgId", newMsgId), warnings);
    }

    private List<String> recoveryWarnings(EndpointCall call, MessageView original) {
        boolean sentToSource = original.deadLetter()
                .filter(death -> original.topic().equals(TopicName.QUEUE_PREFIX + death.endpointName()))
                .isPresent();
        return sentToSource
                        || replay.restorePoints(call.managementCaller()).list().isEmpty()
                ? List.of()
                : List.of("The replay log does not record this correction, so a recovery cannot repeat it. "
                        + "Take a new backup once it has been processed.");
    }

    private static MessageView require(EndpointCall call, EndpointMessages messages, long msgId) {
        return messages.message(msgId)
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND, "message " + msgId + " is not on " + call.description()));
    }

    private Response apply(EndpointCall call, String text, MessageAction action) {
        long msgId = MessageListing.parseMsgId(text);
        ActionOutcome outcome = call.messages(routing, redelivery).act(msgId, action, EndpointActions.ATTEMPT_WAIT);
        return SempResponses.done(call.semp(), Map.of("outcome", outcome.text()));
    }

    @PUT
    @Path(ACTION + "{action}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response act(
            @BeanParam EndpointCall call,
            @PathParam("msgId") String text,
            @PathParam("action") String action,
            InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        long msgId = MessageListing.parseMsgId(text);
        switch (action) {
            case "retry" -> {
                EndpointActions.requireQueue(call);
                call.messages(routing, redelivery).retryOne(msgId);
            }
            case "release" -> call.messages(routing, redelivery).releaseOne(msgId);
            default ->
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER,
                        "action '" + action + "'",
                        "unknown",
                        "retry, delete, release, deadLetter, move, editAndRetry");
        }
        return SempResponses.done(call.semp());
    }
}
