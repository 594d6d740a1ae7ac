package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.undertow.ResponseMemory;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Returns a subject's (topic's) last retained message, its recent messages, or the messages after a position. See docs/live-http.md. */
@Path("rest/consume")
public final class ConsumeResource extends EngineResource {
    private static final Set<String> PARAMETERS = Set.of("history", "epoch", "seq");

    @GET
    @AnyVpn
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response consume(@Context UriInfo uri, @Context HttpServletRequest request) {
        SubjectQuery query = SubjectQuery.forSingleSubject(uri.getQueryParameters(), PARAMETERS);
        Optional<TopicName> subject = query.subject();
        LiveStart start = start(query);
        Optional<TopicFilter> filter = start instanceof LiveStart.Snapshot
                ? Optional.empty()
                : subject.flatMap(name -> query.problems().parse(() -> SubjectText.exactFilter(name)));
        query.problems().throwIfAny();
        LiveSubjects live = Callers.vpn(broker(), routing, query.vpn(), request).live();
        ResponseMemory memory = new ResponseMemory(MemoryBudget.of(broker()));
        SubjectContent empty = new SubjectContent(memory);
        SubjectContent content = filter.isEmpty()
                ? snapshot(live, subject.orElseThrow(), empty)
                : new ContentReader(live)
                        .read(LiveRequest.of(List.of(filter.get()), start, "GET /rest/consume"), empty);
        byte[] json = JsonText.writeObject(content.toJson(query.subjectText()));
        return JsonText.uncachedResponse(200, memory.chargeBody(json)).build();
    }

    private static LiveStart start(SubjectQuery query) {
        Optional<Long> history = query.number("history", Integer.MAX_VALUE);
        Optional<SubjectPosition> position = query.position();
        if (history.isPresent() && position.isPresent()) {
            query.problems().addInvalid("parameters history and epoch", "both", "one of them");
        }
        if (position.isPresent()) {
            return new LiveStart.AfterPosition(position.get());
        }
        return history.filter(count -> count > 0)
                .<LiveStart>map(count -> new LiveStart.History(count.intValue()))
                .orElseGet(LiveStart.Snapshot::new);
    }

    private static SubjectContent snapshot(LiveSubjects live, TopicName subject, SubjectContent content) {
        live.snapshot(subject).ifPresent(message -> content.add(LiveMessageType.SNAPSHOT, message));
        return content;
    }
}
