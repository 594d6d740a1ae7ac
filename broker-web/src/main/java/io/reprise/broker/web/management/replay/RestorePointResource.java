package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointPreview;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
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
import jakarta.ws.rs.DELETE;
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
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates, lists and deletes a VPN's restore points. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class RestorePointResource extends EngineResource {
    private static final String NAME = "restorePointName";
    private static final String BACKUP = "backupPosition";
    private static final String REPLACE = "replace";
    private static final String KEEP_REPLACED = "keepReplacedAs";
    private static final String APPLICATIONS = "applicationNames";
    private static final String BACKUP_ID = "backupId";
    private static final String SCHEMAS = "schemaNames";
    private static final Set<String> FIELDS = Set.of(
            VpnCall.VPN_NAME,
            NAME,
            REPLACE,
            KEEP_REPLACED,
            APPLICATIONS,
            BACKUP,
            BACKUP_ID,
            SCHEMAS,
            DeliveryPauseResource.ID,
            EndpointNameFields.QUEUES,
            EndpointNameFields.TOPIC_ENDPOINTS,
            EndpointNameFields.WITHOUT_QUEUES);

    private static final AttributeTable<Observed> ATTRIBUTES = EndpointNameFields.addTo(
            new AttributeTable<Observed>(VpnCall.VPN_NAME)
                    .text(NAME, seen -> seen.point().name())
                    .time("createdTime", seen -> seen.point().time())
                    .number("age", Observed::ageSeconds)
                    .number("commitNo", seen -> seen.point().commitNo())
                    .text("source", seen -> seen.point().source().name().toLowerCase(Locale.ROOT))
                    .add(APPLICATIONS, List.class, seen -> seen.point().applications())
                    .flag("covered", seen -> seen.point().covered()),
            seen -> seen.point().endpoints());

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    private final InstantSource clock;

    private record Observed(RestorePoint point, Instant now) {
        long ageSeconds() {
            return Math.max(0, Duration.between(point.time(), now).toSeconds());
        }
    }

    public RestorePointResource(InstantSource clock) {
        this.clock = clock;
    }

    @GET
    @Path("config/msgVpns/{vpn}/restorePoints")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return respondAll(call, "config");
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/restorePoints")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response monitorAll(@BeanParam VpnCall call) {
        return respondAll(call, "monitor");
    }

    @GET
    @Path("config/msgVpns/{vpn}/restorePoints/{name}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("name") String name) {
        return respondOne(call, "config", name);
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/restorePoints/{name}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response monitor(@BeanParam VpnCall call, @PathParam("name") String name) {
        return respondOne(call, "monitor", name);
    }

    @POST
    @Path("config/msgVpns/{vpn}/restorePoints")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response create(@BeanParam VpnCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, FIELDS).takeSame(VpnCall.VPN_NAME, call.vpn());
        fields.require(NAME, "1–100 characters");
        RestorePointRequest request = new RestorePointRequest(
                fields.text(NAME, "1–100 characters").orElse(""),
                fields.flag(REPLACE).orElse(false),
                EndpointNameFields.readWithExceptions(fields),
                fields.text(DeliveryPauseResource.ID, "the id of a pause of delivery")
                        .orElse(""),
                fields.texts(APPLICATIONS),
                backupIds(fields),
                fields.text(KEEP_REPLACED, "1–100 characters").orElse(""));
        Optional<BackupPosition> backup = fields.read(
                BACKUP,
                "a position that 'reprise restore-point backup' read from a dump",
                value -> BackupPosition.parse(String.valueOf(value)).orElse(null));
        fields.problems().throwIfAny();
        RestorePoint created = backup.isPresent()
                ? points(call).createForBackup(request, backup.get())
                : points(call).create(request);
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, "config", created))
                .build();
    }

    private static Map<String, String> backupIds(JsonFields fields) {
        String allowed = "the id that the backup's files report";
        List<String> schemas = fields.texts(SCHEMAS);
        Optional<String> id = fields.text(BACKUP_ID, allowed);
        if (id.isPresent() || !schemas.isEmpty()) {
            fields.require(BACKUP_ID, allowed);
            fields.require(SCHEMAS, "the schemas of the backup's files");
        }
        return schemas.stream().distinct().collect(Collectors.toMap(schema -> schema, schema -> id.orElse("")));
    }

    @PUT
    @Path("action/msgVpns/{vpn}/previewRestorePoint")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response preview(@BeanParam VpnCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(
                call.semp().uri(),
                json,
                Set.of(
                        APPLICATIONS,
                        EndpointNameFields.QUEUES,
                        EndpointNameFields.TOPIC_ENDPOINTS,
                        EndpointNameFields.WITHOUT_QUEUES));
        List<String> applications = fields.texts(APPLICATIONS);
        EndpointNames others = EndpointNameFields.readWithExceptions(fields);
        fields.problems().throwIfAny();
        RestorePointPreview preview = points(call).preview(applications, others);
        return SempResponses.done(
                call.semp(),
                Map.of(
                        APPLICATIONS,
                        preview.applications(),
                        EndpointNameFields.QUEUES,
                        preview.endpoints().queues(),
                        EndpointNameFields.TOPIC_ENDPOINTS,
                        preview.endpoints().topicEndpoints(),
                        "warnings",
                        preview.warnings()));
    }

    @DELETE
    @Path("config/msgVpns/{vpn}/restorePoints/{name}")
    @RolesAllowed(Roles.ADMIN)
    public Response delete(@BeanParam VpnCall call, @PathParam("name") String name) {
        JsonFields.requireEmptyBody(call.semp().uri(), InputStream.nullInputStream());
        points(call).delete(name);
        return SempResponses.done(call.semp());
    }

    private Response respondAll(VpnCall call, String api) {
        return RowListing.respond(call.semp(), COLUMNS, () -> visible(call).list(), point -> row(call, api, point));
    }

    private Response respondOne(VpnCall call, String api, String name) {
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, api, visible(call).get(name)))
                .build();
    }

    private RestorePoints points(VpnCall call) {
        return replay.restorePoints(call.applicationCaller(Roles.ADMIN));
    }

    private RestorePoints visible(VpnCall call) {
        return replay.restorePoints(call.applicationCaller(Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR));
    }

    private Row row(VpnCall call, String api, RestorePoint point) {
        return new Row(
                point.name(),
                ATTRIBUTES.read(new Observed(point, clock.instant()), call.vpn()),
                call.links(List.of(), api, "restorePoints", point.name()));
    }
}
