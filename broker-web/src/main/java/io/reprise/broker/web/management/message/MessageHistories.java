package io.reprise.broker.web.management.message;

import io.reprise.broker.model.history.EndpointOutcome;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.history.MessageHistoryQuery.Key;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SearchListing;
import io.reprise.broker.web.semp.SearchTime;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the histories of the messages with an id. Headers and exceptions need permission to see payloads. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class MessageHistories extends EngineResource {

    private static final Map<String, Key> KEYS = Map.of(
            "id", Key.ANY, "correlationId", Key.CORRELATION_ID, "messageId", Key.MESSAGE_ID, "msgId", Key.MSG_ID);

    private static final AttributeTable<MessageEvent> EVENT = new AttributeTable<MessageEvent>()
            .number("timeMillis", MessageEvent::timeMillis)
            .text("type", event -> event.type().text())
            .text("description", MessageEvent::description)
            .text("endpointType", MessageEvent::endpointType)
            .text("endpointName", MessageEvent::endpointName)
            .number("msgId", MessageEvent::msgId)
            .number("attempt", MessageEvent::attempt)
            .text("clientName", MessageEvent::clientName)
            .text("clientUsername", MessageEvent::clientUsername)
            .text("reason", MessageEvent::reason)
            .text("exceptionClass", MessageEvent::exceptionClass)
            .text("exceptionMessage", MessageEvent::exceptionMessage);

    private static final AttributeTable<EndpointOutcome> OUTCOME = new AttributeTable<EndpointOutcome>()
            .text("endpointType", EndpointOutcome::endpointType)
            .text("endpointName", EndpointOutcome::endpointName)
            .text("outcome", EndpointOutcome::outcome)
            .number("failureCount", EndpointOutcome::failures);
    private static final AttributeTable<MessageHistory> HISTORY = new AttributeTable<MessageHistory>(
                    VpnCall.VPN_NAME, "matchedBy")
            .number("msgId", MessageHistory::msgId)
            .text(
                    "replicationGroupMsgId",
                    history -> history.msgId() == 0
                            ? ""
                            : history.replicationGroupMsgId().format())
            .text("messageId", MessageHistory::messageId)
            .text("correlationId", MessageHistory::correlationId)
            .text("topic", MessageHistory::topic)
            .text("summary", MessageHistory::summary)
            .number("omittedEventCount", MessageHistory::omittedEvents)
            .add(
                    "outcomes",
                    List.class,
                    history -> history.outcomes().stream().map(OUTCOME::read).toList())
            .add(
                    "events",
                    List.class,
                    history -> history.events().stream().map(EVENT::read).toList());

    public static final Columns COLUMNS = HISTORY.columns();
    public static final Columns EVENT_COLUMNS = EVENT.columns();
    public static final Columns OUTCOME_COLUMNS = OUTCOME.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/msgHistories")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        Set<String> known = new HashSet<>(KEYS.keySet());
        known.add(SearchTime.PARAMETER);
        return ListQuery.respond(call.semp(), known, (parameters, problems) -> {
            List<String> given = KEYS.keySet().stream()
                    .filter(name -> parameters.get(name) != null)
                    .sorted()
                    .toList();
            if (given.size() > 1) {
                problems.addInvalid("parameters " + String.join(" and ", given), "several ids", "one");
            }
            Key key = given.isEmpty() ? Key.NONE : Objects.requireNonNull(KEYS.get(given.get(0)));
            if (key != Key.MSG_ID && key != Key.NONE) {
                Payloads.requireAccess(call);
            }
            String id = given.isEmpty() ? "" : Objects.requireNonNull(parameters.get(given.get(0)));
            return new Search(broker(), call, key, id, new SearchTime(parameters, problems));
        });
    }

    private record Search(BrokerSpi broker, VpnCall call, Key key, String id, SearchTime time)
            implements SearchListing {

        @Override
        public Columns columns() {
            return COLUMNS;
        }

        @Override
        public Batch readAfter(String afterName, int limit) {
            long resumeAt = afterName.isEmpty() ? 0 : MessageListing.parseMsgId(afterName);
            MessageHistoryPage page = broker.administration(call.vpn())
                    .messageHistory(new MessageHistoryQuery(key, id, resumeAt, limit, time.remaining()));
            time.expireIf(page.timedOut());
            return new Batch(
                    page.histories().stream().map(this::row).toList(),
                    Long.toString(page.resumeAt()),
                    page.resumeAt() == 0);
        }

        private Row row(MessageHistory history) {
            List<Key> matched = MessageHistoryQuery.of(key, id).matchedBy(history);
            String matchedBy = KEYS.keySet().stream()
                    .filter(name -> matched.contains(KEYS.get(name)))
                    .sorted()
                    .collect(Collectors.joining(","));
            return new Row(
                    Long.toString(history.msgId()),
                    HISTORY.read(call.maySeePayloads() ? history : history.withoutContent(), call.vpn(), matchedBy),
                    Map.of());
        }
    }
}
