package io.reprise.broker.web.management.message;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ActionCounts;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageSelection;
import io.reprise.broker.model.management.RetryResult;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class EndpointActions extends EngineResource {
    /** How long a request waits for a running attempt, before it reports the action as pending. */
    static final Duration ATTEMPT_WAIT = Duration.ofSeconds(2);

    private static final String ENDPOINT = "action/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}";
    private static final String SUPPORTED_ACTIONS =
            "startReplay, cancelReplay, copyMsgFromReplayLog, copyMsgFromQueue, retryMsgs, deleteMsgs, deadLetterMsgs, releaseMsgs, clearStats";
    private static final Set<String> UNSUPPORTED_ACTIONS = Set.of("pause", "resume");

    private static final String SELECTOR = "selector";
    private static final String GROUP = "groupId";
    private static final String THROUGH = "throughMsgId";
    private static final String MESSAGE = "replicationGroupMsgId";
    private static final String SOURCE_QUEUE = "sourceQueueName";

    /** Moves dead-lettered messages back to their source endpoints, and reports why any were not moved. */
    @PUT
    @Path(ENDPOINT + "/retryMsgs")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response retryMsgs(@BeanParam EndpointCall call, InputStream json) {
        MessageSelection selection = readSelection(call, json);
        requireQueue(call);
        RetryResult result = call.messages(routing, redelivery).retrySelected(selection);
        Map<String, Object> notRetried = new LinkedHashMap<>();
        result.stayed().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> notRetried.put(entry.getKey().text(), entry.getValue()));
        return SempResponses.done(
                call.semp(),
                Map.of(
                        "retriedMsgCount",
                        result.retried(),
                        "stayedMsgCount",
                        result.stayedMsgs(),
                        "stayed",
                        notRetried));
    }

    /** Deletes messages, except those in their first attempt, and returns their number. */
    @PUT
    @Path(ENDPOINT + "/deleteMsgs")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response deleteMsgs(@BeanParam EndpointCall call, InputStream json) {
        return actOnAll(call, json, new MessageAction.Delete(), "deletedMsgCount");
    }

    /** Dead-letters messages, except those in their first attempt, and returns their number. */
    @PUT
    @Path(ENDPOINT + "/deadLetterMsgs")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response deadLetterMsgs(@BeanParam EndpointCall call, InputStream json) {
        return actOnAll(call, json, new MessageAction.DeadLetter(), "deadLetteredMsgCount");
    }

    private Response actOnAll(EndpointCall call, InputStream json, MessageAction action, String countName) {
        MessageSelection selection = readSelection(call, json);
        ActionCounts counts = call.messages(routing, redelivery).actOnSelected(selection, action, ATTEMPT_WAIT);
        return SempResponses.done(call.semp(), Map.of(countName, counts.done(), "pendingMsgCount", counts.pending()));
    }

    /** Makes delayed messages available for delivery immediately, and returns their number. */
    @PUT
    @Path(ENDPOINT + "/releaseMsgs")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response releaseMsgs(@BeanParam EndpointCall call, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        return SempResponses.done(
                call.semp(),
                Map.of("releasedMsgCount", call.messages(routing, redelivery).releaseDelayed()));
    }

    /** Appends a copy of a message from another queue, and returns the copy's id. */
    @PUT
    @Path(ENDPOINT + "/copyMsgFromQueue")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response copyMsgFromQueue(@BeanParam EndpointCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(MESSAGE, SOURCE_QUEUE));
        fields.require(MESSAGE, JsonFields.MESSAGE_ID);
        fields.require(SOURCE_QUEUE, "the name of a queue");
        Optional<ReplicationGroupMsgId> message = fields.messageId(MESSAGE);
        Optional<String> queue = fields.text(SOURCE_QUEUE, "the name of a queue");
        fields.problems().throwIfAny();
        long msgId = call.messages(routing, redelivery).copyFrom(queue.orElseThrow(), message.orElseThrow());
        return SempResponses.done(call.semp(), Map.of("msgId", msgId));
    }

    @PUT
    @Path(ENDPOINT + "/{action}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response other(@BeanParam EndpointCall call, @PathParam("action") String action) {
        throw UNSUPPORTED_ACTIONS.contains(action)
                ? new BrokerException(
                        ErrorCode.NOT_SUPPORTED,
                        "action " + action + " on " + call.description()
                                + " is not supported in this version; allowed: " + SUPPORTED_ACTIONS)
                : BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER, "action '" + action + "'", "unknown", SUPPORTED_ACTIONS);
    }

    /** Only a queue can be a dead message queue. */
    static void requireQueue(EndpointCall call) {
        if (call.kind() != EndpointKind.QUEUE) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED, call.description() + " has no dead messages to retry; allowed: a queue");
        }
    }

    private static MessageSelection readSelection(EndpointCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(
                call.semp().uri(),
                json,
                Set.of(SELECTOR, GROUP, THROUGH, DeadLetterSource.NAME, DeadLetterSource.TYPE));
        fields.rejectBoth(SELECTOR, GROUP);
        String group = fields.text(GROUP, "the id of a group of dead letters").orElse("");
        long throughMsgId = fields.number(THROUGH, 0, Long.MAX_VALUE, "the msgId of the newest message to take")
                .orElse(Long.MAX_VALUE);
        String source =
                fields.text(DeadLetterSource.NAME, "the name of an endpoint").orElse("");
        String type =
                fields.text(DeadLetterSource.TYPE, "queue or topicEndpoint").orElse("");
        return new MessageSelection(readSelector(fields), DeadLetterSource.filter(source, type, group), throughMsgId);
    }

    /** Returns "" for all messages. An empty selector is refused, because its sender probably did not mean all. */
    private static String readSelector(JsonFields fields) {
        String selector = fields.text(SELECTOR, "a message selector, or absent for all messages")
                .orElse("");
        fields.problems().throwIfAny();
        return selector;
    }
}
