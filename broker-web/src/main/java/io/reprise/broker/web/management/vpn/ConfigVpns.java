package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.condition.Conditional;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.management.OptimisticRetry;
import io.reprise.broker.web.management.SortedListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.ReservedChanges;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.security.ServerWide;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempCall;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Manages VPNs and their settings. PATCH updates the current version, and PUT replaces or creates a VPN. Only an empty
 * VPN can be deleted, and {@code default} never can.
 */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class ConfigVpns extends EngineResource {
    private static final String COLLECTION = "config/msgVpns";
    private static final String OBJECT = COLLECTION + "/{vpn}";
    public static final Columns COLUMNS =
            Columns.none().and(VpnCall.VPN_NAME, String.class).andTypesOf(VpnSettings.DEFAULTS.toMap());

    private static final List<String> COLLECTIONS = List.of(
            "queues",
            "topicEndpoints",
            "replayLogs",
            "restorePoints",
            "restDeliveryPoints",
            "aclProfiles",
            "clientUsernames",
            "diverts",
            "clientProfiles",
            "definitions");

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response list(@BeanParam VpnCall vpns) {
        SempCall call = vpns.semp();
        BrokerSpi broker = broker();
        return ListQuery.respond(
                call,
                new SortedListing<>(
                        RequestRoles.monitoredVpns(broker),
                        name -> name,
                        columns(call),
                        name -> row(call, broker.administration(name).vpn())));
    }

    @GET
    @Path(OBJECT)
    @Conditional
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call) {
        ObjectQuery query = ObjectQuery.read(call.semp(), columns(call.semp()));
        VpnView view = broker().administration(call.vpn()).vpn();
        Response notModified = preconditions(call).notModifiedResponse(view.version());
        return notModified == null ? respond(query, call.semp(), view) : notModified;
    }

    @POST
    @Path(COLLECTION)
    @RolesAllowed(Roles.ADMIN)
    public Response create(@BeanParam VpnCall vpns, InputStream json) {
        SempCall call = vpns.semp();
        Problems problems = new Problems();
        ObjectQuery query = ObjectQuery.read(call, columns(call), problems);
        JsonFields body = JsonFields.ofConfig(JsonFields.readObject(json), problems);
        String name = body.takeName(VpnCall.VPN_NAME, "the name of the new VPN", VpnName::of);
        VpnSettings settings = body.applyTo(VpnSettings.DEFAULTS, VpnSettings::with);
        problems.throwIfAny();
        return respond(query, call, broker().createVpn(VpnName.of(name), settings));
    }

    @PUT
    @Path(OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    public Response replace(@BeanParam VpnCall call, InputStream json) {
        Problems problems = new Problems();
        ObjectQuery query = ObjectQuery.read(call.semp(), columns(call.semp()), problems);
        VpnSettings settings = JsonFields.ofConfig(JsonFields.readObject(json), problems)
                .takeSame(VpnCall.VPN_NAME, call.vpn())
                .applyTo(VpnSettings.DEFAULTS, VpnSettings::with);
        problems.throwIfAny();
        return respond(query, call.semp(), OptimisticRetry.run(() -> replaceOrCreate(call, settings)));
    }

    private VpnView replaceOrCreate(VpnCall call, VpnSettings settings) {
        BrokerSpi broker = broker();
        if (broker.vpnNames().contains(call.vpn())) {
            return change(broker.administration(call.vpn()), call, settings);
        }
        preconditions(call).requireMissing();
        ReservedChanges.checkNewVpn(call.vpn());
        return broker.createVpn(VpnName.of(call.vpn()), settings);
    }

    private static VpnView change(AdministrationSpi vpn, VpnCall call, VpnSettings settings) {
        VpnView view = vpn.vpn();
        preconditions(call).require(view.version());
        ReservedChanges.check(view.settings(), settings);
        return vpn.changeVpn(settings, view.version());
    }

    @PATCH
    @Path(OBJECT)
    @Conditional
    @Consumes({MediaType.APPLICATION_JSON, "application/merge-patch+json"})
    @RolesAllowed(Roles.ADMIN)
    public Response change(@BeanParam VpnCall call, InputStream json) {
        AdministrationSpi vpn = broker().administration(call.vpn());
        Map<String, @Nullable Object> body = JsonFields.readObject(json);
        return OptimisticRetry.run(() -> {
            VpnView view = vpn.vpn();
            Problems problems = new Problems();
            ObjectQuery query = ObjectQuery.read(call.semp(), columns(call.semp()), problems);
            VpnSettings settings = JsonFields.ofConfig(body, problems)
                    .takeSame(VpnCall.VPN_NAME, call.vpn())
                    .applyTo(view.settings(), VpnSettings::with);
            problems.throwIfAny();
            preconditions(call).require(view.version());
            ReservedChanges.check(view.settings(), settings);
            return respond(query, call.semp(), vpn.changeVpn(settings, view.version()));
        });
    }

    private static Preconditions preconditions(VpnCall call) {
        return call.preconditions("VPN '" + call.vpn() + "'");
    }

    private static Response respond(ObjectQuery query, SempCall call, VpnView view) {
        return query.respond(row(call, view))
                .tag(Preconditions.tag(view.version()))
                .build();
    }

    @DELETE
    @Path(OBJECT)
    @Conditional
    @RolesAllowed(Roles.ADMIN)
    @ServerWide
    public Response delete(@BeanParam VpnCall call) {
        call.semp().requireNoParameters();
        return OptimisticRetry.run(() -> {
            BrokerSpi broker = broker();
            VpnView view = broker.administration(call.vpn()).vpn();
            preconditions(call).require(view.version());
            broker.deleteVpn(call.vpn(), view.version());
            return SempResponses.done(call.semp());
        });
    }

    private static Columns columns(SempCall call) {
        return COLUMNS.andTypesOf(call.sempDefaults(VpnAttributes.ALL.ofWhat()));
    }

    private static Row row(SempCall call, VpnView vpn) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, vpn.name());
        attributes.putAll(vpn.settings().toMap());
        attributes.putAll(call.sempDefaults(VpnAttributes.ALL.ofWhat()));
        return new Row(vpn.name(), attributes, call.links(COLLECTIONS, "config", "msgVpns", vpn.name()));
    }
}
