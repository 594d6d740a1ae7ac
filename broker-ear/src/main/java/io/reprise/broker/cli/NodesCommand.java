package io.reprise.broker.cli;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(name = "nodes", description = "Show the cluster's nodes and the owner of each VPN.")
record NodesCommand(Session session) implements Runnable {
    @Override
    public void run() {
        List<JsonObject> nodes = session.semp().listGlobal("/nodes");
        List<JsonObject> vpns = session.semp().listGlobal("/msgVpns?select=msgVpnName,ownerNode,state,epoch");
        session.print(Fields.object(Map.of("nodes", nodes, "msgVpns", vpns)), () -> {
            new Table()
                    .column("NODE", "nodeName")
                    .column("STATE", "state")
                    .column("LOCAL", "local")
                    .column("VPNS", "ownedMsgVpnCount")
                    .column("TRANSACTION ID", "transactionNodeId")
                    .column("DETAIL", "detail")
                    .print(nodes, session.terminal());
            new Table()
                    .column("VPN", "msgVpnName")
                    .column("OWNER", "ownerNode")
                    .column("STATE", "state")
                    .column("EPOCH", "epoch")
                    .append(vpns, session.terminal());
        });
    }
}
