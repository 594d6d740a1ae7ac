package io.reprise.broker.cli.client;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "client", description = "See who sends and receives, and disconnect a remote client.")
public record ClientCommands(Session session) {

    @Command(description = "List the clients with their counters.")
    void list(
            @Option(names = "--where", paramLabel = "CONDITION", description = "A filter, such as 'rejectedMsgs>0'.")
                    @Nullable
                    String where) {
        session.print(
                session.semp().list("/clients", where, Long.MAX_VALUE),
                new Table()
                        .column("CLIENT", "clientName")
                        .column("USER", "clientUsername")
                        .time("LAST ACTIVE", "lastActiveTime")
                        .column("CONSUMERS", "bindCount")
                        .column("PUBLISHED", "publishedMsgs")
                        .column("REJECTED", "rejectedMsgs")
                        .column("ACKNOWLEDGED", "acknowledgedMsgs"));
    }

    @Command(description = "Show a client, and why its messages were rejected. --json has every attribute.")
    void show(@Parameters(paramLabel = "CLIENT") String name) {
        String path = "/clients/" + BrokerHttp.encode(name);
        JsonObject client = session.semp().monitor(path);
        List<JsonObject> rejections = session.semp().list(path + "/rejections");
        session.print(Fields.with(client, "rejections", rejections), () -> {
            new Table()
                    .column("Client", "clientName")
                    .column("User", "clientUsername")
                    .time("First seen", "firstSeenTime")
                    .time("Last active", "lastActiveTime")
                    .column("Consumers", "bindCount")
                    .column("Published", "publishedMsgs")
                    .column("Duplicates", "duplicateMsgs")
                    .column("Received", "presentedMsgs")
                    .column("Redelivered", "redeliveredMsgs")
                    .column("Acknowledged", "acknowledgedMsgs")
                    .describe(client, session.terminal());
            new Table()
                    .column("REJECTION", "reason")
                    .column("MESSAGES", "rejectedMsgs")
                    .append(rejections, session.terminal());
        });
    }

    @Command(description = "List the AMQP, MQTT and core connections to the server that the URL names.")
    void connections() {
        session.print(
                session.semp().list("/connections"),
                new Table()
                        .column("ID", "connectionId")
                        .column("PROTOCOL", "protocol")
                        .column("CLIENT", "clientName")
                        .column("USER", "clientUsername")
                        .column("ADDRESS", "clientAddress")
                        .time("CONNECTED", "connectTime"));
    }

    @Command(description = "Close a connection. Its unacknowledged messages return to their queues.")
    void disconnect(@Parameters(paramLabel = "ID", description = "An id from 'client connections'.") long id) {
        String client = Fields.text(session.semp().monitor("/connections/" + id), "clientName");
        session.confirm("This disconnects client " + client + ".");
        session.print(
                session.semp().action("/connections/" + id + "/disconnect", Map.of()),
                "Disconnected client " + client + ".");
    }
}
