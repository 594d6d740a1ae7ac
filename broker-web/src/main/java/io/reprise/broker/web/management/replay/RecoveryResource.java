package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryPreview;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Begins, shows and steers the recoveries of applications' databases. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class RecoveryResource extends EngineResource {

    private static final String COLLECTION = "action/msgVpns/{vpn}/recoveries";
    private static final String POINT = "restorePoint";
    private static final String DROP_SENDS = "dropSends";
    private static final String PARALLEL = "parallel";
    private static final String ACCEPT_GAP = "acceptGap";
    private static final String RATE = "ratePerSecond";
    private static final String BATCH_SIZE = "batchSize";
    private static final String MSG_ID = "msgId";
    private static final String RISKS = "risks";

    private static final AttributeTable<RecoveryStatus> ATTRIBUTES = EndpointNameFields.addTo(
            new AttributeTable<RecoveryStatus>(VpnCall.VPN_NAME)
                    .number("recoveryId", RecoveryStatus::id)
                    .text(POINT, status -> status.request().restorePoint())
                    .time("createdTime", RecoveryStatus::time)
                    .text("state", status -> status.state().text())
                    .text("reason", RecoveryStatus::reason)
                    .text("summary", RecoveryStatus::summary)
                    .number("blockingMsgId", RecoveryStatus::blockingMsgId)
                    .flag("blockingMsgFailed", RecoveryStatus::blockingMsgFailed)
                    .number("totalMsgCount", RecoveryStatus::totalMsgs)
                    .number("redoneMsgCount", RecoveryStatus::redoneMsgs)
                    .number("remainingTime", status -> seconds(status.remainingTime()))
                    .number("skippedMsgCount", RecoveryStatus::skippedMsgs)
                    .number("missingMsgCount", RecoveryStatus::missingMsgs)
                    .number("differingTransactionCount", RecoveryStatus::differingTransactions)
                    .number("firstDifferingMsgId", RecoveryStatus::firstDifferingMsgId)
                    .add(RISKS, List.class, status -> describe(status.risks()))
                    .flag(DROP_SENDS, status -> status.request().options().dropSends())
                    .flag(PARALLEL, status -> status.request().options().parallel())
                    .number(
                            BATCH_SIZE,
                            status -> Math.max(1, status.request().options().batchSize()))
                    .flag(ACCEPT_GAP, status -> status.request().options().acceptGap())
                    .number(RATE, status -> status.request().options().ratePerSecond()),
            status -> status.request().endpoints());

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @PUT
    @Path("action/msgVpns/{vpn}/previewRecovery")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response preview(@BeanParam VpnCall call, InputStream json) {
        RecoveryRequest request = request(call, json);
        RecoveryPreview preview = visible(call).preview(request);
        return SempResponses.done(
                call.semp(),
                Map.of(
                        "endpoints",
                        preview.endpoints().stream()
                                .map(RecoveryResource::counts)
                                .toList(),
                        "warnings",
                        preview.warnings(),
                        "estimatedTime",
                        seconds(preview.estimatedTime()),
                        RISKS,
                        describe(preview.risks())));
    }

    @POST
    @Path(COLLECTION)
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response begin(@BeanParam VpnCall call, InputStream json) {
        RecoveryRequest request = request(call, json);
        return respond(call, () -> controlled(call).begin(request));
    }

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return RowListing.respond(call.semp(), COLUMNS, () -> visible(call).list(), status -> row(call, status));
    }

    @GET
    @Path(COLLECTION + "/{id}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("id") String id) {
        return respond(call, () -> visible(call).get(parse(id)));
    }

    @PUT
    @Path(COLLECTION + "/{id}/redo")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response redo(@BeanParam VpnCall call, @PathParam("id") String id, InputStream json) {
        JsonFields fields =
                JsonFields.ofBody(call.semp().uri(), json, Set.of(DROP_SENDS, PARALLEL, ACCEPT_GAP, RATE, BATCH_SIZE));
        UnaryOperator<RecoveryOptions> change = options(fields);
        fields.problems().throwIfAny();
        return respond(call, () -> {
            Recoveries recoveries = controlled(call);
            RecoveryStatus stored = recoveries.get(parse(id));
            return recoveries.redo(stored.id(), change.apply(stored.request().options()));
        });
    }

    @PUT
    @Path(COLLECTION + "/{id}/skip")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response skip(@BeanParam VpnCall call, @PathParam("id") String id, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(MSG_ID));
        fields.require(MSG_ID, "the recovery's blockingMsgId");
        long msgId = fields.number(MSG_ID, 1, Long.MAX_VALUE).orElse(0L);
        fields.problems().throwIfAny();
        return respond(call, () -> visible(call).skip(parse(id), msgId));
    }

    @PUT
    @Path(COLLECTION + "/{id}/cancel")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response cancel(@BeanParam VpnCall call, @PathParam("id") String id, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        return respond(call, () -> controlled(call).cancel(parse(id)));
    }

    private static RecoveryRequest request(VpnCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(
                call.semp().uri(),
                json,
                Set.of(
                        POINT,
                        EndpointNameFields.QUEUES,
                        EndpointNameFields.TOPIC_ENDPOINTS,
                        EndpointNameFields.WITHOUT_QUEUES,
                        DROP_SENDS,
                        PARALLEL,
                        ACCEPT_GAP,
                        RATE,
                        BATCH_SIZE));
        String allowed = "the name of a restore point";
        fields.require(POINT, allowed);
        RecoveryRequest request = new RecoveryRequest(
                fields.text(POINT, allowed).orElse(""),
                EndpointNameFields.readWithExceptions(fields),
                options(fields).apply(RecoveryOptions.DROP_SENDS));
        fields.problems().throwIfAny();
        return request;
    }

    /** Reads the given options now, and returns a function that takes the others from its argument. */
    private static UnaryOperator<RecoveryOptions> options(JsonFields fields) {
        Optional<Boolean> dropSends = fields.flag(DROP_SENDS);
        Optional<Boolean> parallel = fields.flag(PARALLEL);
        Optional<Boolean> acceptGap = fields.flag(ACCEPT_GAP);
        Optional<Long> rate = fields.number(RATE, 0, ReplayRequest.MAX_RATE_PER_SECOND);
        Optional<Long> batchSize = fields.number(BATCH_SIZE, 1, RecoveryOptions.MAX_BATCH_SIZE);
        return defaults -> new RecoveryOptions(
                dropSends.orElse(defaults.dropSends()),
                parallel.orElse(defaults.parallel()),
                acceptGap.orElse(defaults.acceptGap()),
                rate.map(Long::intValue).orElse(defaults.ratePerSecond()),
                batchSize.map(Long::intValue).orElse(defaults.batchSize()));
    }

    /** Returns 0 only for an unknown time. */
    private static long seconds(Optional<Duration> time) {
        return time.map(known -> Math.max(1, known.toSeconds())).orElse(0L);
    }

    private static long parse(String id) {
        if (!id.matches("[0-9]{1,18}")) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "recoveryId", ErrorText.truncate(id), "a number");
        }
        return Long.parseLong(id);
    }

    private static Map<String, Object> counts(RecoveryPreview.Part part) {
        return new TreeMap<>(Map.of(
                part.kind() == EndpointKind.QUEUE ? "queueName" : "topicEndpointName",
                part.name(),
                "matchingMsgCount",
                part.redoMsgs(),
                "keptMsgCount",
                part.waitingMsgs(),
                "missingMsgCount",
                part.missingMsgs(),
                "gap",
                part.gap()));
    }

    private static List<Map<String, String>> describe(List<RecoveryRisk> risks) {
        return risks.stream()
                .<Map<String, String>>map(risk -> new TreeMap<>(
                        Map.of("kind", risk.kind().text(), "subject", risk.subject(), "text", risk.text())))
                .toList();
    }

    private Response respond(VpnCall call, Supplier<RecoveryStatus> operation) {
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, operation.get()))
                .build();
    }

    private Recoveries visible(VpnCall call) {
        return replay.recoveries(call.applicationCaller(Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR));
    }

    /** For the steps that can stop or start an application. */
    private Recoveries controlled(VpnCall call) {
        return replay.recoveries(call.applicationCaller(Roles.ADMIN));
    }

    /** Rows are listed by their key as text. */
    private static Row row(VpnCall call, RecoveryStatus status) {
        return new Row(
                String.format(Locale.ROOT, "%019d", status.id()),
                ATTRIBUTES.read(status, call.vpn()),
                call.links(List.of(), "action", "recoveries", Long.toString(status.id())));
    }
}
