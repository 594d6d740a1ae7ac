package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempCall;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Runs one step of {@code reprise migrate drain} (docs/migrating.md). */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class DrainResource extends EngineResource {
    private static final String MODE = "mode";
    private static final String MODES = "forward, hold, release, back";
    private static final String NAMES = "names";
    private static final String DRY_RUN = "dryRun";

    @PUT
    @Path("action/drainArtemis")
    @RolesAllowed(Roles.ADMIN)
    public Response drain(@Context UriInfo uri, @Context Request request, InputStream json) {
        SempCall call = new SempCall(request.getMethod(), uri);
        ArtemisDrain.Request wanted = parse(JsonFields.ofBody(call.uri(), json, Set.of(MODE, NAMES, DRY_RUN)));
        ArtemisDrain drain = broker().shared(ArtemisDrain.Registry.class, ArtemisDrain.Registry::new)
                .find()
                .orElseThrow(() -> new BrokerException(ErrorCode.NOT_ALLOWED, "This server has no active Artemis"));
        return SempResponses.done(
                call,
                Map.of(
                        "destinations",
                        drain.step(wanted).stream().map(DrainResource::row).toList()));
    }

    private static ArtemisDrain.Request parse(JsonFields fields) {
        fields.require(MODE, MODES);
        Optional<ArtemisDrain.Mode> mode = fields.read(
                MODE,
                MODES,
                value -> Stream.of(ArtemisDrain.Mode.values())
                        .filter(each -> text(each).equals(value))
                        .findFirst()
                        .orElse(null));
        Set<String> names = Set.copyOf(fields.texts(NAMES));
        boolean dryRun = fields.flag(DRY_RUN).orElse(false);
        fields.problems().throwIfAny();
        if (mode.orElseThrow() == ArtemisDrain.Mode.BACK && !names.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "A move back disables the whole VPN, so it takes no names");
        }
        return new ArtemisDrain.Request(mode.orElseThrow(), names, dryRun);
    }

    private static Map<String, Object> row(ArtemisDrain.Progress progress) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("kind", progress.endpoint().isQueue() ? "queue" : "subscription");
        row.put("name", progress.endpoint().name());
        row.put("artemisName", progress.artemisName());
        row.put("artemisMsgCount", progress.artemisMsgs());
        row.put("repriseMsgCount", progress.repriseMsgs());
        row.put("movedMsgCount", progress.movedMsgs());
        row.put("held", progress.held());
        row.put("state", text(progress.state()));
        row.put("reason", progress.reason());
        return row;
    }

    private static String text(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
