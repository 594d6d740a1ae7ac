package io.reprise.broker.web.management;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.spi.artemis.GenericAcceptors;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.server.ArtemisAcceptors;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes the API and the caller's access to it. SEMP tools read this before anything else. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class AboutResource extends EngineResource {
    /** The SEMP version whose names are used. VMR is SEMP's word for a software broker, and the Terraform provider requires it. */
    private static final Map<String, Object> API = new TreeMap<>(Map.of("platform", "VMR", "sempVersion", "2.36"));

    private static final Map<String, Object> BUILD = new TreeMap<>(Map.of(
            "version",
            BuildInfo.current().version(),
            "commit",
            BuildInfo.current().commit()));

    private static final String ACCEPTORS = "artemisAcceptors";
    private static final String ABOUT = "{api:config|monitor|action}/about";

    static final Columns BUILD_COLUMNS = Columns.none().andTypesOf(BUILD).and(ACCEPTORS, String.class);
    static final Columns API_COLUMNS = Columns.none().andTypesOf(API);
    static final Columns USER_COLUMNS =
            Columns.none().and("username", String.class).and("globalAccessLevel", String.class);
    static final Columns VPN_COLUMNS =
            Columns.none().and(VpnCall.VPN_NAME, String.class).and("accessLevel", String.class);

    /** SEMP's broker object. It has no attributes here, because the server's settings are system properties. */
    @GET
    @Path("config")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response server(@BeanParam VpnCall call) {
        return respond(call, Columns.none(), Map.of(), call.semp().links(List.of("about", "msgVpns"), "config"));
    }

    @GET
    @Path(ABOUT)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response index(@BeanParam VpnCall call, @PathParam("api") String api) {
        Map<String, Object> about = new TreeMap<>(BUILD);
        about.put(
                ACCEPTORS,
                RequestRoles.monitorsServer() ? ArtemisAcceptors.describe(GenericAcceptors.of(broker())) : "");
        return respond(call, BUILD_COLUMNS, about, call.semp().links(List.of("api", "user"), api, "about"));
    }

    @GET
    @Path(ABOUT + "/api")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response api(@BeanParam VpnCall call, @PathParam("api") String api) {
        return respond(call, API_COLUMNS, API, call.semp().links(List.of(), api, "about", "api"));
    }

    @GET
    @Path(ABOUT + "/user")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response user(@BeanParam VpnCall call, @PathParam("api") String api, @Context SecurityContext caller) {
        Map<String, Object> user =
                Map.of("username", caller.getUserPrincipal().getName(), "globalAccessLevel", globalAccessLevel());
        return respond(call, USER_COLUMNS, user, call.semp().links(List.of("msgVpns"), api, "about", "user"));
    }

    @GET
    @Path(ABOUT + "/user/msgVpns")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response vpns(@BeanParam VpnCall call) {
        List<Row> rows = RequestRoles.monitoredVpns(broker()).stream()
                .map(name -> new Row(
                        name,
                        Map.of(
                                VpnCall.VPN_NAME,
                                name,
                                "accessLevel",
                                RequestRoles.inVpn(name, Roles.ADMIN) ? "read-write" : "read-only"),
                        Map.of()))
                .toList();
        return ListQuery.respond(call.semp(), new RowListing(VPN_COLUMNS, rows));
    }

    private static String globalAccessLevel() {
        if (RequestRoles.onServer(Roles.ADMIN)) {
            return "admin";
        }
        return RequestRoles.monitorsServer() ? "read-only" : "none";
    }

    private static Response respond(
            VpnCall call, Columns columns, Map<String, Object> data, Map<String, String> links) {
        return ObjectQuery.read(call.semp(), columns)
                .respond(new Row("", data, links))
                .build();
    }
}
