package io.reprise.broker.web.management.object;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.push.RestDeliveryPointAttributes;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.condition.Conditional;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.management.OptimisticRetry;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.security.ReservedChanges;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages a VPN's named objects other than endpoints and the replay log: ACL profiles and their exceptions, client
 * usernames, diverts and REST delivery points. They are created, updated and deleted in the same way as endpoints. The {@code
 * monitor} API shows the same attributes, plus delivery statistics for REST delivery points and their child objects.
 */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ConfigObjects extends EngineResource {
    private static final String READ = "{api:config|monitor}/msgVpns/{vpn}/";
    private static final String WRITE = "config/msgVpns/{vpn}/";
    private static final String COLLECTION = "{collection:aclProfiles|clientUsernames|diverts|restDeliveryPoints}";
    private static final String OBJECT = COLLECTION + "/{name}";
    private static final String CHILD_COLLECTION = "aclProfiles/{owner}/"
            + "{collection:clientConnectExceptions|publishTopicExceptions|subscribeTopicExceptions}";
    private static final String CHILD_OBJECT = CHILD_COLLECTION + "/{name}";
    private static final String CONFIG = "config";

    @GET
    @Path(READ + COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam ObjectCall call, @PathParam("api") String api) {
        VpnObjects objects = objects(call);
        call.requireOwner(objects);
        return ListQuery.respond(call.semp(), new ObjectListing(call, api, broker(), objects));
    }

    @GET
    @Path(READ + CHILD_COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response listOwned(@BeanParam ObjectCall call, @PathParam("api") String api) {
        return list(call, api);
    }

    @GET
    @Path(READ + OBJECT)
    @Conditional
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam ObjectCall call, @PathParam("api") String api) {
        ObjectQuery query = ObjectQuery.read(call.semp(), call.columns(api));
        ObjectView view = call.requireObject(objects(call));
        if (ObjectCall.hasStatistics(call.kind(), api)) {
            Response notModified = call.preconditions().notModifiedResponseUnversioned();
            return notModified == null
                    ? query.respond(call.row(view, api, broker())).build()
                    : notModified;
        }
        Response notModified = call.preconditions().notModifiedResponse(view.version());
        return notModified == null ? respond(query, call, view, api) : notModified;
    }

    @GET
    @Path(READ + CHILD_OBJECT)
    @Conditional
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response readOwned(@BeanParam ObjectCall call, @PathParam("api") String api) {
        return read(call, api);
    }

    @POST
    @Path(WRITE + COLLECTION)
    @RolesAllowed(Roles.ADMIN)
    public Response create(@BeanParam ObjectCall call, InputStream json) {
        VpnObjects objects = objects(call);
        Problems problems = new Problems();
        ObjectQuery query = ObjectQuery.read(call.semp(), call.columns(CONFIG), problems);
        JsonFields body = bodyWithFixedNames(call, JsonFields.readObject(json), problems);
        String name = body.takeName(
                call.kind().nameAttribute(),
                "the name of the new " + call.kind().text(),
                call.kind()::checkName);
        AttributeValues values = body.applyTo(call.kind().attributes().defaults(), AttributeValues::with);
        problems.throwIfAny();
        ReservedChanges.check(call.objectName(name), values);
        return respond(query, call, objects.create(call.objectName(name), values), CONFIG);
    }

    @POST
    @Path(WRITE + CHILD_COLLECTION)
    @RolesAllowed(Roles.ADMIN)
    public Response createOwned(@BeanParam ObjectCall call, InputStream json) {
        return create(call, json);
    }

    @PUT
    @Path(WRITE + OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response replace(@BeanParam ObjectCall call, InputStream json) {
        VpnObjects objects = objects(call);
        Map<String, @Nullable Object> body = JsonFields.readObject(json);
        return OptimisticRetry.run(() -> {
            Optional<ObjectView> existing = objects.find(call.name());
            AttributeValues base = existing.map(view -> view.values().withoutSettings())
                    .orElseGet(call.kind().attributes()::defaults);
            Problems problems = new Problems();
            ObjectQuery query = ObjectQuery.read(call.semp(), call.columns(CONFIG), problems);
            AttributeValues values = body(call, body, problems).applyTo(base, AttributeValues::with);
            problems.check(() -> call.kind().checkName(call.name().name()));
            problems.throwIfAny();
            return respond(query, call, replaceOrCreate(objects, call, existing, values), CONFIG);
        });
    }

    @PUT
    @Path(WRITE + CHILD_OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response replaceOwned(@BeanParam ObjectCall call, InputStream json) {
        return replace(call, json);
    }

    @PATCH
    @Path(WRITE + OBJECT)
    @Conditional
    @Consumes({MediaType.APPLICATION_JSON, "application/merge-patch+json"})
    @RolesAllowed(Roles.ADMIN)
    public Response change(@BeanParam ObjectCall call, InputStream json) {
        VpnObjects objects = objects(call);
        Map<String, @Nullable Object> body = JsonFields.readObject(json);
        return OptimisticRetry.run(() -> {
            ObjectView view = call.requireObject(objects);
            Problems problems = new Problems();
            ObjectQuery query = ObjectQuery.read(call.semp(), call.columns(CONFIG), problems);
            AttributeValues values = body(call, body, problems).applyTo(view.values(), AttributeValues::with);
            problems.throwIfAny();
            return respond(query, call, update(objects, call, view, values), CONFIG);
        });
    }

    /** Always fails, because an ACL exception consists only of its name. */
    @PATCH
    @Path(WRITE + CHILD_OBJECT)
    @Conditional
    @Consumes({MediaType.APPLICATION_JSON, "application/merge-patch+json"})
    @RolesAllowed(Roles.ADMIN)
    public Response changeOwned(@BeanParam ObjectCall call) {
        throw new BrokerException(
                ErrorCode.NOT_ALLOWED,
                call.requireObject(objects(call)).name().label()
                        + ": has no attribute to change; allowed: DELETE it and POST another");
    }

    /** Deletes the object and its child objects. */
    @DELETE
    @Path(WRITE + OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response delete(@BeanParam ObjectCall call) {
        VpnObjects objects = objects(call);
        call.semp().requireNoParameters();
        return OptimisticRetry.run(() -> {
            ObjectView view = call.requireObject(objects);
            call.preconditions().require(view.version());
            objects.delete(view.name(), view.version());
            return SempResponses.done(call.semp());
        });
    }

    @DELETE
    @Path(WRITE + CHILD_OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response deleteOwned(@BeanParam ObjectCall call) {
        return delete(call);
    }

    /** Pauses or resumes a delivery point. It leaves {@code enabled} alone, which only administrators may change. */
    @PUT
    @Path("action/msgVpns/{vpn}/{collection:restDeliveryPoints}/{name}/{action:pause|resume}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response pause(@BeanParam ObjectCall call, @PathParam("action") String action, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        VpnObjects objects = objects(call);
        Map<String, Boolean> change = Map.of(RestDeliveryPointAttributes.PAUSED.name(), action.equals("pause"));
        return OptimisticRetry.run(() -> {
            ObjectView view = call.requireObject(objects);
            ObjectView changed = objects.change(view.name(), view.values().with(change), view.version());
            return ObjectQuery.read(call.semp(), call.columns("monitor"))
                    .respond(call.row(changed, "monitor", broker()))
                    .build();
        });
    }

    private VpnObjects objects(ObjectCall call) {
        return broker().administration(call.vpn()).objects();
    }

    private static ObjectView replaceOrCreate(
            VpnObjects objects, ObjectCall call, Optional<ObjectView> existing, AttributeValues values) {
        if (existing.isPresent()) {
            if (!call.kind().attributes().all().isEmpty()) {
                return update(objects, call, existing.get(), values);
            }
            call.preconditions().require(existing.get().version());
            return existing.get();
        }
        call.preconditions().requireMissing();
        ReservedChanges.check(call.name(), values);
        return objects.create(call.name(), values);
    }

    private static ObjectView update(VpnObjects objects, ObjectCall call, ObjectView view, AttributeValues values) {
        call.preconditions().require(view.version());
        ReservedChanges.check(view.name(), values);
        return objects.change(view.name(), values, view.version());
    }

    private static JsonFields bodyWithFixedNames(
            ObjectCall call, Map<String, @Nullable Object> json, Problems problems) {
        JsonFields body = JsonFields.ofConfig(json, problems);
        call.fixedNames().forEach(body::takeSame);
        return body;
    }

    private static JsonFields body(ObjectCall call, Map<String, @Nullable Object> json, Problems problems) {
        ObjectName name = call.name();
        return bodyWithFixedNames(call, json, problems).takeSame(name.kind().nameAttribute(), name.name());
    }

    private Response respond(ObjectQuery query, ObjectCall call, ObjectView view, String api) {
        return query.respond(call.row(view, api, broker()))
                .tag(Preconditions.tag(view.version()))
                .build();
    }
}
