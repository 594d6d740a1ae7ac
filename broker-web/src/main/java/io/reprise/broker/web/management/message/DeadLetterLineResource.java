package io.reprise.broker.web.management.message;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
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

/** The dead letters on a queue, by the line that threw and by text. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class DeadLetterLineResource extends EngineResource {
    private static final AttributeTable<DeadLetterGroup> METADATA = metadata();
    private static final AttributeTable<DeadLetterGroup> WITH_FAILURES = withFailures(metadata());

    public static final Columns TEXT_COLUMNS = WITH_FAILURES.columns();
    public static final Columns LINE_COLUMNS = DeadLetterLineListing.withTexts(TEXT_COLUMNS);

    @GET
    @Path("monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/deadLetterLines")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response listLines(@BeanParam EndpointCall call) {
        AttributeTable<DeadLetterGroup> attributes = call.maySeePayloads() ? WITH_FAILURES : METADATA;
        EndpointMessages messages = redelivery.messages(call.managementCaller(), call.kind(), call.name());
        return ListQuery.respond(
                call.semp(),
                Set.of(SearchTime.PARAMETER),
                (parameters, problems) -> new DeadLetterLineListing(
                        call, attributes, messages, new SearchTime(parameters, problems), DeadLetterFilter.NONE));
    }

    private static AttributeTable<DeadLetterGroup> withFailures(AttributeTable<DeadLetterGroup> table) {
        return FailureFields.addTo(table, DeadLetterLineResource::failure)
                .text(
                        "thrownAt",
                        group -> failure(group).map(DeliveryFailure::thrownAt).orElse(""));
    }

    private static Optional<DeliveryFailure> failure(DeadLetterGroup group) {
        return group.sample().flatMap(MessageView::lastFailure);
    }

    private static AttributeTable<DeadLetterGroup> metadata() {
        return new AttributeTable<DeadLetterGroup>(VpnCall.VPN_NAME, "queueName")
                .text("groupId", DeadLetterGroup::id)
                .number("msgCount", DeadLetterGroup::messages)
                .text(
                        DeadLetterSource.NAME,
                        group -> death(group).map(DeadLetter::endpointName).orElse(""))
                .text(
                        DeadLetterSource.TYPE,
                        group -> group.sample().map(DeadLetterSource::typeOf).orElse(""))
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
