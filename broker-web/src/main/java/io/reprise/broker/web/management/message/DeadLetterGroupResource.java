package io.reprise.broker.web.management.message;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.SearchTime;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.Set;

/** The dead letters on a queue, grouped by cause. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class DeadLetterGroupResource extends EngineResource {
    private static final AttributeTable<DeadLetterGroup> METADATA = metadata();
    private static final AttributeTable<DeadLetterGroup> WITH_FAILURES = FailureFields.addTo(
                    metadata(), group -> group.sample().flatMap(MessageView::lastFailure))
            .text(
                    "thrownAt",
                    group -> group.sample()
                            .flatMap(MessageView::lastFailure)
                            .map(DeliveryFailure::thrownAt)
                            .orElse(""));
    public static final Columns COLUMNS = WITH_FAILURES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/deadLetterGroups")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam EndpointCall call) {
        AttributeTable<DeadLetterGroup> attributes = call.maySeePayloads() ? WITH_FAILURES : METADATA;
        MessageSource source = new MessageSource(
                redelivery.messages(call.managementCaller(), call.kind(), call.name()),
                UpgradeSpi.of(broker()).level());
        return ListQuery.respond(
                call.semp(),
                Set.of(SearchTime.PARAMETER),
                (parameters, problems) -> new DeadLetterGroupListing(
                        call, attributes, source, new SearchTime(parameters, problems), DeadLetterFilter.NONE));
    }

    private static AttributeTable<DeadLetterGroup> metadata() {
        return new AttributeTable<DeadLetterGroup>(VpnCall.VPN_NAME, "queueName")
                .text("groupId", DeadLetterGroup::id)
                .text("lineGroupId", DeadLetterGroupResource::lineGroupId)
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

    private static String lineGroupId(DeadLetterGroup group) {
        Optional<DeliveryFailure> failure = group.sample().flatMap(MessageView::lastFailure);
        return death(group)
                .map(death -> DeadLetterGroup.frameIdOf(death, failure))
                .orElse("");
    }

    private static Optional<DeadLetter> death(DeadLetterGroup group) {
        return group.sample().flatMap(MessageView::deadLetter);
    }
}
