package io.reprise.broker.web.live;

import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.Roles;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Deletes a topic's last value (snapshot). Status 200 means that this is durable, or that there was none. */
@Path("rest/snapshot")
public final class SnapshotResource extends EngineResource {

    @DELETE
    @AnyVpn
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response delete(@Context UriInfo uri, @Context HttpServletRequest request) {
        SubjectQuery query = SubjectQuery.forSingleSubject(uri.getQueryParameters(), Set.of());
        Optional<TopicName> subject = query.subject();
        query.problems().throwIfAny();
        boolean deleted =
                Callers.vpn(broker(), routing, query.vpn(), request).live().deleteSnapshot(subject.orElseThrow());
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("subject", query.subjectText());
        body.put("deleted", deleted);
        return Response.ok(JsonText.writeObject(body), MediaType.APPLICATION_JSON_TYPE)
                .build();
    }
}
