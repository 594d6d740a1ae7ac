package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.management.EffectiveSetting;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The effective settings of an endpoint, each with the place that its value comes from. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class SettingResource extends EngineResource {
    private record Setting(String name, String value, String source, EffectiveSetting effective) {}

    @GET
    @Path("monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/settings")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam EndpointCall call) {
        return RowListing.respond(
                call.semp(),
                columns(call.collection()),
                () -> settings(call),
                setting -> new Row(
                        setting.name(),
                        attributes(call.collection()).read(setting, call.vpn(), call.name()),
                        Map.of()));
    }

    private List<Setting> settings(EndpointCall call) {
        Map<String, Object> values = call.requireEndpoint(routing.endpoints(call.managementCaller()))
                .settings()
                .toMap();
        AdministrationSpi vpn = broker().administration(call.vpn());
        Map<String, EffectiveSetting> overridden = vpn.overriddenSettings(call.kind(), call.name());
        List<Setting> settings = new ArrayList<>();
        vpn.settingSources(call.kind(), call.name()).forEach((name, source) -> {
            String value = String.valueOf(values.get(name));
            settings.add(new Setting(
                    name, value, source, overridden.getOrDefault(name, new EffectiveSetting(value, source))));
        });
        return settings;
    }

    private static AttributeTable<Setting> attributes(EndpointCollection collection) {
        return new AttributeTable<Setting>(VpnCall.VPN_NAME, collection.nameAttribute())
                .text("settingName", Setting::name)
                .text("settingValue", Setting::value)
                .text("settingSource", Setting::source)
                .text("effectiveValue", setting -> setting.effective().value())
                .text("effectiveSource", setting -> setting.effective().source());
    }

    public static Columns columns(EndpointCollection collection) {
        return attributes(collection).columns();
    }
}
