package io.reprise.broker.cli.client;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "transaction", description = "List and decide in-doubt XA transactions.")
public record TransactionCommands(Session session) {
    private static final String RISK = " The transaction is atomic only if its other resources do the same.";

    @Command(description = "List the prepared and heuristically completed branches.")
    void list() {
        session.print(
                session.semp().list("/transactions"),
                new Table()
                        .column("XID", "xid")
                        .column("STATE", "state")
                        .column("NODE", "node")
                        .time("PREPARED", "preparedTime")
                        .column("SENT", "publishedMsgCount")
                        .column("RECEIVED", "consumedMsgCount"));
    }

    @Command(description = "Commit a prepared branch without its transaction manager.")
    void commit(@Parameters(paramLabel = "XID") String xid) {
        session.confirm("This commits branch " + xid + "." + RISK);
        act(xid, "commit", "Committed");
    }

    @Command(description = "Roll back a prepared branch without its transaction manager.")
    void rollback(@Parameters(paramLabel = "XID") String xid) {
        session.confirm("This rolls back branch " + xid + "." + RISK);
        act(xid, "rollback", "Rolled back");
    }

    @Command(description = "Remove the record of a branch that was decided with 'commit' or 'rollback'.")
    void forget(@Parameters(paramLabel = "XID") String xid) {
        session.confirm("The transaction manager will not learn the outcome of branch " + xid + ".");
        act(xid, "forget", "Forgot");
    }

    private void act(String xid, String action, String done) {
        session.semp().action("/transactions/" + BrokerHttp.encode(xid) + "/" + action, Map.of());
        session.print(Fields.object(Map.of("xid", xid, "action", action)), done + " branch " + xid + ".");
    }
}
