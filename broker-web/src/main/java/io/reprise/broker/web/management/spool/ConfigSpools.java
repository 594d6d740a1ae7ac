package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.condition.Conditional;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.management.OptimisticRetry;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.Problems;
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
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates, replaces, updates and deletes queues, topic endpoints and the replay log. A failed request changes nothing. With {@code
 * If-Match} a concurrent change is a conflict; without it the request is applied to the newer version.
 */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ConfigSpools extends EngineResource {
    private static final String COLLECTION = "config/" + SpoolCall.COLLECTION;
    private static final String OBJECT = COLLECTION + "/{name}";

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam SpoolCall call) {
        return ListQuery.respond(
                call.semp(), call.spool(routing, replay, broker()).list());
    }

    @GET
    @Path(OBJECT)
    @Conditional
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam SpoolCall call) {
        Spool<?> spool = call.spool(routing, replay, broker());
        ObjectQuery query = ObjectQuery.read(call.semp(), spool.list().columns());
        Spool.Stored<?> stored = call.requireStored(spool);
        Response unchanged = call.preconditions().notModifiedResponse(stored.version());
        return unchanged == null ? respond(query, stored, List.of()) : unchanged;
    }

    @POST
    @Path(COLLECTION)
    @RolesAllowed(Roles.ADMIN)
    public Response create(@BeanParam SpoolCall call, InputStream json) {
        return create(call, writable(call), JsonFields.readObject(json));
    }

    private <S> Response create(SpoolCall call, Spool<S> spool, Map<String, @Nullable Object> json) {
        Problems problems = new Problems();
        ObjectQuery query = ObjectQuery.read(call.semp(), spool.list().columns(), problems);
        JsonFields body = JsonFields.ofConfig(json, problems).takeSame(VpnCall.VPN_NAME, call.vpn());
        String name = body.takeName(call.nameAttribute(), "the name of the new " + call.kindText(), spool::checkName);
        S settings = body.applyTo(spool.defaults(), spool::with);
        problems.throwIfAny();
        return confirm(call, query, name, json, spool.create(name, settings));
    }

    @PUT
    @Path(OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response replace(@BeanParam SpoolCall call, InputStream json) {
        return write(call, writable(call), JsonFields.readObject(json), false);
    }

    @PATCH
    @Path(OBJECT)
    @Conditional
    @Consumes({MediaType.APPLICATION_JSON, "application/merge-patch+json"})
    @RolesAllowed(Roles.ADMIN)
    public Response change(@BeanParam SpoolCall call, InputStream json) {
        return write(call, writable(call), JsonFields.readObject(json), true);
    }

    private <S> Response write(SpoolCall call, Spool<S> spool, Map<String, @Nullable Object> json, boolean merge) {
        return OptimisticRetry.run(() -> {
            Optional<Spool.Stored<S>> stored = merge ? Optional.of(call.requireStored(spool)) : spool.find();
            Problems problems = new Problems();
            ObjectQuery query = ObjectQuery.read(call.semp(), spool.list().columns(), problems);
            S base = merge ? stored.orElseThrow().settings() : spool.defaults();
            S settings = call.body(json, problems).applyTo(base, spool::with);
            problems.throwIfAny();
            if (stored.isPresent()) {
                call.preconditions().require(stored.get().version());
                S replacement = spool.replacement(stored.get().settings(), settings, json.keySet());
                return confirm(
                        call,
                        query,
                        call.name,
                        json,
                        spool.change(replacement, stored.get().version()));
            }
            call.preconditions().requireMissing();
            spool.checkName(call.name);
            return confirm(call, query, call.name, json, spool.create(call.name, settings));
        });
    }

    @DELETE
    @Path(OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response delete(@BeanParam SpoolCall call) {
        Spool<?> spool = call.spool(routing, replay, broker());
        call.semp().requireNoParameters();
        return OptimisticRetry.run(() -> {
            long version = call.requireStored(spool).version();
            call.preconditions().require(version);
            List<String> warnings = spool.deletionWarnings();
            spool.delete(version);
            return SempResponses.done(call.semp(), Map.of(), warnings);
        });
    }

    /** A queue that was declared a moment ago must exist before a request changes it, or creates another of its name. */
    private Spool<?> writable(SpoolCall call) {
        DeclarationRefresh.of(broker()).run(call.vpn());
        return call.spool(routing, replay, broker());
    }

    /** Answers a change, and records its attributes as the administrator's, so that no declaration changes even those that it left equal. */
    private Response confirm(
            SpoolCall call,
            ObjectQuery query,
            String name,
            Map<String, @Nullable Object> json,
            Spool.Stored<?> stored) {
        List<String> warnings = new ArrayList<>();
        if (stored.settings() instanceof EndpointSettings settings) {
            Set<String> named = new HashSet<>(json.keySet());
            named.retainAll(settings.values().toMap().keySet());
            broker().administration(call.vpn()).confirmSettings(settings.kind(), name, named);
            settings.quotaWarning()
                    .ifPresent(text ->
                            warnings.add(call.kindText() + " '" + name + "' of VPN '" + call.vpn() + "': " + text));
        }
        return respond(query, stored, warnings);
    }

    private static Response respond(ObjectQuery query, Spool.Stored<?> stored, List<String> warnings) {
        return query.respond(stored.row(), warnings)
                .tag(Preconditions.tag(stored.version()))
                .build();
    }
}
