package io.reprise.broker.web.management.message;

import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasurePlace;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.AuditLog;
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
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Starts erasures and shows their progress; see docs/erasure.md. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class ErasureResource extends EngineResource {

    private static final String SELECTOR = "selector";
    private static final String TOPIC_FILTER = "topicFilter";
    private static final String MSG_IDS = "msgIds";
    private static final String DRY_RUN = "dryRun";

    private static final Duration DRY_RUN_WAIT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private static final AttributeTable<ErasureView> ATTRIBUTES = new AttributeTable<ErasureView>(VpnCall.VPN_NAME)
            .text("erasureId", ErasureView::id)
            .flag(DRY_RUN, ErasureView::dryRun)
            .text("requestedBy", ErasureView::requestedBy)
            .text("state", job -> job.state().text())
            .number("progressPercent", ErasureView::percent)
            .number("matchingMsgCount", ErasureView::matchedMsgs)
            .add("msgCounts", Map.class, ErasureResource::counts)
            .number("unreadableCount", ErasureView::unreadable)
            .text("warning", ErasureView::warning)
            .text("waitingFor", job -> String.join("; ", job.waitingFor()))
            .number("requestedTime", job -> job.requestedMillis() / 1_000)
            .number("completedTime", job -> job.completedMillis() / 1_000);

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @PUT
    @Path("action/msgVpns/{vpn}/eraseMsgs")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response erase(@BeanParam VpnCall call, @Context SecurityContext security, InputStream json) {
        JsonFields fields =
                JsonFields.ofBody(call.semp().uri(), json, Set.of(SELECTOR, TOPIC_FILTER, MSG_IDS, DRY_RUN));
        ErasureCriteria criteria = criteria(fields);
        boolean dryRun = fields.flag(DRY_RUN).orElse(false);
        fields.problems().throwIfAny();
        String user = security.getUserPrincipal().getName();
        Erasures erasures = replay.erasures(call.managementCaller());
        ErasureView job;
        try {
            job = erasures.start(criteria, dryRun, user);
        } catch (BrokerException failure) {
            // After an unknown outcome the job may run, so its criteria must be on record.
            audit(user, call, fields, failure.code().slug());
            throw failure;
        }
        audit(user, call, fields, "erasure " + job.id());
        return SempResponses.done(call.semp(), ATTRIBUTES.read(dryRun ? awaitBriefly(erasures, job) : job, call.vpn()));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/erasures")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return RowListing.respond(
                call.semp(),
                COLUMNS,
                () -> replay.erasures(call.managementCaller()).list(),
                job -> row(call, job));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/erasures/{id}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("id") String id) {
        ObjectQuery query = ObjectQuery.read(call.semp(), COLUMNS);
        ErasureView job = replay.erasures(call.managementCaller())
                .find(id)
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND,
                        "VPN '" + call.vpn() + "' has no erasure '" + id + "'. A restart or failover ends a dry run"));
        return query.respond(row(call, job)).build();
    }

    /** An empty criterion is refused, because ignoring it would erase more than was meant. */
    private static ErasureCriteria criteria(JsonFields fields) {
        return new ErasureCriteria(
                fields.text(SELECTOR, "a message selector").orElse(""),
                fields.text(TOPIC_FILTER, "a topic filter").orElse(""),
                fields.read(
                                MSG_IDS,
                                "a list of 1 to " + ErasureCriteria.MAX_MSG_IDS + " message ids",
                                ErasureResource::idsOrNull)
                        .orElse(List.of()));
    }

    private static @Nullable List<String> idsOrNull(@Nullable Object value) {
        return value instanceof List<?> ids && !ids.isEmpty()
                ? ids.stream().map(String::valueOf).toList()
                : null;
    }

    /** Records the request's body, so that it can be sent again after a restore. */
    private static void audit(String user, VpnCall call, JsonFields fields, String outcome) {
        Map<String, Object> body = new LinkedHashMap<>();
        fields.names().forEach(name -> body.put(name, fields.rawValue(name).orElseThrow()));
        AuditLog.detail(
                user,
                "eraseMsgs in VPN '" + call.vpn() + "' "
                        + new String(JsonText.writeObject(body), StandardCharsets.UTF_8) + " -> " + outcome);
    }

    /** Most dry runs end within seconds, and their caller then need not poll. */
    private static ErasureView awaitBriefly(Erasures erasures, ErasureView started) {
        ErasureView job = started;
        for (long polls = DRY_RUN_WAIT.dividedBy(POLL_INTERVAL);
                polls > 0 && job.state() != ErasureState.COMPLETE;
                polls--) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            job = erasures.find(job.id()).orElse(job);
        }
        return job;
    }

    private static Map<String, Long> counts(ErasureView job) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (ErasurePlace place : ErasurePlace.values()) {
            counts.put(place.text(), job.counts().getOrDefault(place, 0L));
        }
        return counts;
    }

    /** The row's name sorts the newest job first. */
    private static Row row(VpnCall call, ErasureView job) {
        return new Row(
                (Long.MAX_VALUE - job.requestedMillis()) + " " + job.id(),
                ATTRIBUTES.read(job, call.vpn()),
                call.links(List.of(), "monitor", "erasures", job.id()));
    }
}
