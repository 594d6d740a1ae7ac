package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "nodes", description = "Show the cluster's nodes and the owner of each VPN.")
public record NodesCommand(Session session) implements Runnable {
    @Override
    public void run() {
        List<JsonObject> nodes = session.semp().listGlobal("/nodes");
        List<JsonObject> vpns = session.semp().listGlobal("/msgVpns?select=msgVpnName,ownerNode,state,epoch");
        session.print(Fields.object(Map.of("nodes", nodes, "msgVpns", vpns)), () -> {
            Table identities = new Table()
                    .column("NODE", "nodeName")
                    .column("STATE", "state")
                    .column("LOCAL", "local")
                    .column("VPNS", "ownedMsgVpnCount")
                    .column("TRANSACTION ID", "transactionNodeId");
            NodeVersions.addColumns(identities).column("DETAIL", "detail").print(nodes, session.terminal());
            new Table()
                    .column("VPN", "msgVpnName")
                    .column("OWNER", "ownerNode")
                    .column("STATE", "state")
                    .column("EPOCH", "epoch")
                    .append(vpns, session.terminal());
        });
    }

    @Command(name = "hand-over", description = "Make a node the owner of the VPN.")
    void handOver(@Parameters(paramLabel = "NODE", description = "The next owner.") String node) {
        JsonObject move = session.semp().action("/handOver", Map.of("nodeName", node));
        session.print(move, () -> describe(move));
    }

    @Command(name = "rebalance", description = "Spread the VPNs evenly over the nodes.")
    void rebalance() {
        JsonObject result = session.semp().globalAction("/rebalance");
        session.print(result, () -> {
            Fields.rows(result, "moves").forEach(this::describe);
            session.terminal().line("The VPNs are spread evenly.");
        });
    }

    @Command(name = "forget", description = "Let backups and recoveries stop waiting for a node that is gone for good.")
    void forget(
            @Parameters(paramLabel = "NODE", description = "The node that a backup or recovery names.") String node) {
        session.confirm("Backups will lack the rows of any transaction that node '" + node
                + "' has left prepared in an application's database.");
        Map<String, String> request = Map.of("nodeName", node);
        session.http().send("PUT", "/SEMP/v2/action/forgetNode", request);
        session.print(Fields.object(request), "Forgot node '" + node + "'.");
    }

    private void describe(JsonObject move) {
        session.terminal()
                .line("Node '" + Fields.text(move, "ownerNode") + "' owns VPN '" + Fields.text(move, "msgVpnName")
                        + "'.");
    }
}
