package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.condition.Conditional;
import io.reprise.broker.web.management.OptimisticRetry;
import io.reprise.broker.web.management.SortedListing;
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
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import java.util.Set;

/** The subscriptions of a queue, a topic endpoint or the replay log. A subscription has no settings and no version. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class Subscriptions extends EngineResource {
    private static final String FILTERS =
            SpoolCall.COLLECTION + "/{name}/{filters:subscriptions|topicFilterSubscriptions}";
    private static final String READ = "{api:config|monitor}/" + FILTERS;
    private static final String WRITE = "config/" + FILTERS;
    private static final String FILTER = "/{filter}";

    @GET
    @Path(READ)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam SubscriptionCall call, @PathParam("api") String api) {
        List<TopicFilter> filters =
                call.requireStored(call.spool(routing, replay, broker())).filters();
        return ListQuery.respond(
                call.semp(),
                new SortedListing<>(filters, TopicFilter::text, call.columns(api), filter -> call.row(api, filter)));
    }

    @GET
    @Path(READ + FILTER)
    @Conditional
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam SubscriptionCall call, @PathParam("api") String api) {
        ObjectQuery query = ObjectQuery.read(call.semp(), call.columns(api));
        TopicFilter filter = call.requireFilter(call.spool(routing, replay, broker()));
        Response unchanged = call.preconditions().notModifiedResponseUnversioned();
        return unchanged == null ? query.respond(call.row(api, filter)).build() : unchanged;
    }

    @POST
    @Path(WRITE)
    @RolesAllowed(Roles.ADMIN)
    public Response create(@BeanParam SubscriptionCall call, InputStream json) {
        Spool<?> spool = call.spool(routing, replay, broker());
        Problems problems = new Problems();
        ObjectQuery query = ObjectQuery.read(call.semp(), call.columns("config"), problems);
        JsonFields body = call.body(JsonFields.readObject(json), problems);
        String text = body.takeName(call.filterAttribute(), "a topic filter", TopicFilter::of);
        body.refuseUnknown(Set.of(), "only attributes of a " + call.filterKind());
        problems.throwIfAny();
        TopicFilter filter = TopicFilter.of(text);
        spool.addFilter(filter);
        return query.respond(
                        call.row("config", filter), filter.warning().stream().toList())
                .build();
    }

    @PUT
    @Path(WRITE + FILTER)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response createIfAbsent(@BeanParam SubscriptionCall call, InputStream json) {
        Spool<?> spool = call.spool(routing, replay, broker());
        Problems problems = new Problems();
        ObjectQuery query = ObjectQuery.read(call.semp(), call.columns("config"), problems);
        call.body(JsonFields.readObject(json), problems)
                .takeSame(call.filterAttribute(), call.filter)
                .refuseUnknown(Set.of(), "only attributes of a " + call.filterKind());
        problems.check(() -> TopicFilter.of(call.filter));
        problems.throwIfAny();
        TopicFilter filter = TopicFilter.of(call.filter);
        return OptimisticRetry.run(() -> {
            if (call.requireStored(spool).filters().contains(filter)) {
                call.preconditions().requireUnversioned();
            } else {
                call.preconditions().requireMissing();
                spool.addFilter(filter);
            }
            return query.respond(
                            call.row("config", filter),
                            filter.warning().stream().toList())
                    .build();
        });
    }

    @PATCH
    @Path(WRITE + FILTER)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response change(@BeanParam SubscriptionCall call) {
        throw new BrokerException(
                ErrorCode.NOT_ALLOWED,
                call.filterKind() + " '" + call.requireFilter(call.spool(routing, replay, broker()))
                        + "': has no attribute to change; allowed: DELETE it and POST another");
    }

    @DELETE
    @Path(WRITE + FILTER)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response delete(@BeanParam SubscriptionCall call) {
        Spool<?> spool = call.spool(routing, replay, broker());
        call.semp().requireNoParameters();
        TopicFilter filter = call.requireFilter(spool);
        call.preconditions().requireUnversioned();
        spool.removeFilter(filter);
        return SempResponses.done(call.semp());
    }
}
