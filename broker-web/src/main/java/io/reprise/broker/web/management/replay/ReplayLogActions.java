package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.spi.BrokenPoints;
import io.reprise.broker.web.broker.EngineResource;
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
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ReplayLogActions extends EngineResource {
    private static final String LOG = "action/msgVpns/{vpn}/" + ReplayLogCall.SEGMENT + "/{name}";
    private static final String TRIM = "trimLoggedMsgs";
    private static final String OLDER_THAN = "olderThanTime";
    private static final String BEFORE = "beforeMsg";
    private static final String DRY_RUN = "dryRun";

    /** Trimming to a future time empties the log, so a time further ahead is refused as a mistake, such as a date read as Unix seconds. */
    private static final Duration MAX_AHEAD = Duration.ofDays(1);

    private final InstantSource clock;

    public ReplayLogActions(InstantSource clock) {

        this.clock = clock;
    }

    /** Removes the messages that are older than a time or that precede a given message, and returns their number. */
    @PUT
    @Path(LOG + "/" + TRIM)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response trim(@BeanParam ReplayLogCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(OLDER_THAN, BEFORE, DRY_RUN));
        boolean dryRun = fields.flag(DRY_RUN).orElse(false);
        Optional<Instant> olderThan = fields.time(OLDER_THAN, clock);
        Optional<ReplicationGroupMsgId> before = fields.messageId(BEFORE);
        olderThan
                .filter(clock.instant().plus(MAX_AHEAD)::isBefore)
                .ifPresent(time -> fields.problems()
                        .addInvalid(
                                OLDER_THAN,
                                time.toString(),
                                "at most one day from now; digits are read as unix seconds, and -PT0S means now"));
        fields.rejectBoth(OLDER_THAN, BEFORE);
        if (!fields.has(OLDER_THAN) && !fields.has(BEFORE)) {
            fields.problems()
                    .add(
                            ErrorCode.MISSING_PARAMETER,
                            OLDER_THAN + " and " + BEFORE + " are missing; allowed: one of the two");
        }
        fields.problems().throwIfAny();
        ReplayLogAdministration vpn = replay.logs(call.managementCaller());
        call.requireLog(vpn);
        long throughMsgId = olderThan
                .map(vpn.replayLog()::beforeTime)
                .orElseGet(() -> before.orElseThrow().msgId() - 1);
        List<String> warnings = BrokenPoints.warnings(vpn.replayLog().restorePointsNeeding(throughMsgId));
        long count = dryRun ? count(vpn.replayLog(), olderThan, before) : trim(vpn.replayLog(), olderThan, before);
        return SempResponses.done(call.semp(), Map.of("trimmedMsgCount", count), count == 0 ? List.of() : warnings);
    }

    private static long count(ReplayLog log, Optional<Instant> olderThan, Optional<ReplicationGroupMsgId> before) {
        return olderThan
                .map(time -> log.count(Instant.EPOCH, time))
                .orElseGet(() -> log.countBefore(before.orElseThrow()));
    }

    private static long trim(ReplayLog log, Optional<Instant> olderThan, Optional<ReplicationGroupMsgId> before) {
        return olderThan.map(log::trimOlderThan).orElseGet(() -> log.trimBefore(before.orElseThrow()));
    }

    @PUT
    @Path(LOG + "/{action}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response other(@BeanParam ReplayLogCall call, @PathParam("action") String action) {
        throw BrokerException.refused(
                ErrorCode.INVALID_PARAMETER, "action '" + action + "' on " + call.description(), "unknown", TRIM);
    }
}
