package io.reprise.broker.web.management.message;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;

/** The dead letters on a queue, grouped by cause. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class DeadLetterGroupResource extends EngineResource {
    private static final AttributeTable<DeadLetterGroup> METADATA = metadata();
    private static final AttributeTable<DeadLetterGroup> WITH_FAILURES =
            FailureFields.addTo(metadata(), group -> group.sample().flatMap(MessageView::lastFailure));
    public static final Columns COLUMNS = WITH_FAILURES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/deadLetterGroups")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam EndpointCall call) {
        AttributeTable<DeadLetterGroup> attributes = call.maySeePayloads() ? WITH_FAILURES : METADATA;
        return RowListing.respond(
                call.semp(),
                attributes.columns(),
                () -> {
                    EndpointActions.requireQueue(call);
                    return call.messages(routing, redelivery).deadLetterGroups();
                },
                group -> new Row(position(group), attributes.read(group, call.vpn(), call.name()), Map.of()));
    }

    /** Rows are sorted by name: the largest group first, and the ungrouped messages last. */
    private static String position(DeadLetterGroup group) {
        return group.id().isEmpty() ? "others" : (Long.MAX_VALUE - group.messages()) + " " + group.id();
    }

    private static AttributeTable<DeadLetterGroup> metadata() {
        return new AttributeTable<DeadLetterGroup>(VpnCall.VPN_NAME, "queueName")
                .text("groupId", DeadLetterGroup::id)
                .number("msgCount", DeadLetterGroup::messages)
                .text(
                        "deathEndpointName",
                        group -> death(group).map(DeadLetter::endpointName).orElse(""))
                .text(
                        "deathReason",
                        group ->
                                death(group).map(death -> death.reason().text()).orElse(""))
                .number("firstDeathTime", group -> group.firstTimeMillis() / 1_000)
                .number("lastDeathTime", group -> group.lastTimeMillis() / 1_000)
                .number(
                        "sampleMsgId",
                        group -> group.sample().map(MessageView::msgId).orElse(0L));
    }

    private static Optional<DeadLetter> death(DeadLetterGroup group) {
        return group.sample().flatMap(MessageView::deadLetter);
    }
}
