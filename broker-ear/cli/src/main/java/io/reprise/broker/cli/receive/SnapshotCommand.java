package io.reprise.broker.cli.receive;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.MessageList;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "snapshot", description = "Print a topic's last value, or list the topics that have one.")
public final class SnapshotCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "TOPIC")
    private @Nullable String topic;

    @Option(
            names = "--history",
            paramLabel = "N",
            converter = Count.class,
            description = "Print the last N messages instead.")
    private @Nullable Integer history;

    @Mixin
    private PayloadOutput output = new PayloadOutput();

    private final Session session;

    public SnapshotCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        output.validate(session);
        if (topic != null) {
            print(topic);
        } else if (history != null || output.isRaw()) {
            throw ExitCode.USAGE.failure((history != null ? "--history" : "--raw") + " needs a TOPIC.");
        } else {
            session.print(
                    session.semp().list("/snapshots"),
                    new Table()
                            .column("TOPIC", "subject")
                            .time("UPDATED", "spooledTime")
                            .column("VALUE", MessageList::preview));
        }
    }

    private void print(String subject) {
        JsonObject result = session.http()
                .get("/rest/consume?vpn=" + BrokerHttp.encode(session.vpn()) + "&subject=" + BrokerHttp.encode(subject)
                        + (history == null ? "" : "&history=" + history));
        List<JsonObject> messages = Fields.rows(result, "messages");
        if (messages.isEmpty()) {
            throw ExitCode.NOT_FOUND.failure("Topic " + subject + " has no snapshot.");
        }
        session.print(result, () -> messages.forEach(message -> output.print(message, "content", session.terminal())));
    }
}
