package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.NodeView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempCall;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The nodes of the cluster, as this node sees them. Answers without the database or another node. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class NodeResource extends EngineResource {
    private static final AttributeTable<Node> ATTRIBUTES = new AttributeTable<Node>()
            .text("nodeName", node -> node.view().name())
            .flag("local", Node::local)
            .text("state", node -> node.view().state().slug())
            .text("detail", node -> node.view().detail())
            .text("address", node -> node.view().address())
            .text("transactionNodeId", node -> node.view().transactionNodeId())
            .number("ownedMsgVpnCount", Node::ownedVpns)
            .text("version", node -> node.release().build().version())
            .text("commit", node -> node.release().build().commit())
            .number("maxFormatLevel", node -> node.release().maxLevel())
            .number("formatLevel", Node::formatLevel);

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    private static final UpgradeSpi.Release UNKNOWN = new UpgradeSpi.Release(new BuildInfo("", ""), 0);

    private record Node(NodeView view, boolean local, int ownedVpns, UpgradeSpi.Release release, int formatLevel) {}

    @GET
    @Path("monitor/nodes")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response list(@Context UriInfo uri, @Context Request request) {
        SempCall call = new SempCall(request.getMethod(), uri);
        BrokerSpi broker = broker();
        ClusterSpi cluster = broker.cluster();
        List<String> owners = RequestRoles.monitoredVpns(broker).stream()
                .flatMap(vpn -> cluster.owner(vpn).stream())
                .toList();
        UpgradeSpi upgrade = UpgradeSpi.of(broker);
        Map<String, UpgradeSpi.Release> releases = upgrade.releases();
        int level = upgrade.storedLevel().map(FormatLevel::number).orElse(0);
        List<Row> rows = cluster.nodes().stream()
                .filter(node -> RequestRoles.monitorsServer() || node.name().equals(cluster.localNode()))
                .map(node -> new Node(
                        node,
                        node.name().equals(cluster.localNode()),
                        Collections.frequency(owners, node.name()),
                        releases.getOrDefault(node.name(), UNKNOWN),
                        level))
                .map(node -> row(call, node))
                .toList();
        return ListQuery.respond(call, new RowListing(COLUMNS, rows));
    }

    /** A user with roles for single VPNs gets only the answering node, from which tools learn the version and the format level. */
    private static Row row(SempCall call, Node node) {
        Map<String, Object> attributes = ATTRIBUTES.read(node);
        if (!RequestRoles.monitorsServer()) {
            List.of("detail", "address", "transactionNodeId").forEach(name -> attributes.put(name, ""));
        }
        return new Row(
                node.view().name() + " " + node.view().address(),
                attributes,
                Map.of("uri", call.link("monitor", "nodes")));
    }
}
