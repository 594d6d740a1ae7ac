package io.reprise.broker.web.management.client;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.settings.SempDefaults;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Serves the only client profile, {@code default}, whose values are fixed. An update succeeds only if it changes nothing. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ClientProfiles extends EngineResource {
    private static final String NAME = "clientProfileName";
    private static final String DEFAULT = "default";
    private static final String READ = "{api:config|monitor}/msgVpns/{vpn}/clientProfiles";
    private static final String WRITE = "config/msgVpns/{vpn}/clientProfiles";
    private static final AttributeList ATTRIBUTES = SempDefaults.listFor("client profile");
    private static final Map<String, Object> VALUES = SempDefaults.readable(ATTRIBUTES.ofWhat());

    public static final Columns COLUMNS = Columns.none()
            .and(VpnCall.VPN_NAME, String.class)
            .and(NAME, String.class)
            .andTypesOf(VALUES);

    @GET
    @Path(READ)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call, @PathParam("api") String api) {
        return ListQuery.respond(call.semp(), new RowListing(COLUMNS, List.of(row(call, api, DEFAULT))));
    }

    @GET
    @Path(READ + "/{name}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("api") String api, @PathParam("name") String name) {
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, api, name))
                .build();
    }

    @PATCH
    @Path(WRITE + "/{name}")
    @Consumes({MediaType.APPLICATION_JSON, "application/merge-patch+json"})
    @RolesAllowed(Roles.ADMIN)
    public Response change(@BeanParam VpnCall call, @PathParam("name") String name, InputStream json) {
        Response profile = read(call, "config", name);
        Problems problems = new Problems();
        JsonFields.ofConfig(JsonFields.readObject(json), problems)
                .takeSame(VpnCall.VPN_NAME, call.vpn())
                .takeSame(NAME, name)
                .applyTo(ATTRIBUTES.defaults(), AttributeValues::with);
        problems.throwIfAny();
        return profile;
    }

    @PUT
    @Path(WRITE + "/{name}")
    @RolesAllowed(Roles.ADMIN)
    public Response replace(@BeanParam VpnCall call, @PathParam("name") String name, InputStream json) {
        return name.equals(DEFAULT) ? change(call, name, json) : create();
    }

    @POST
    @Path(WRITE)
    @RolesAllowed(Roles.ADMIN)
    public Response create() {
        throw new BrokerException(
                ErrorCode.NOT_SUPPORTED,
                "Client profiles other than 'default' are not supported; use ACL profiles to restrict clients");
    }

    private Row row(VpnCall call, String api, String name) {
        String vpn = broker().vpn(call.vpn()).name();
        if (!name.equals(DEFAULT)) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND, "client profile '" + name + "' of VPN '" + vpn + "' does not exist");
        }
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, vpn);
        attributes.put(NAME, name);
        attributes.putAll(VALUES);
        return new Row(name, attributes, call.links(List.of(), api, "clientProfiles", name));
    }
}
