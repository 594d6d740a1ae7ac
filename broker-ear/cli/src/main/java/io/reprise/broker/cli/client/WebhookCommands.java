package io.reprise.broker.cli.client;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "webhook", description = "List, pause and resume webhooks (REST delivery points).")
public record WebhookCommands(Session session) {
    @Command(description = "List the webhooks with their state and last failure.")
    void list() {
        session.print(
                session.semp().list("/restDeliveryPoints"),
                new Table()
                        .column("WEBHOOK", "restDeliveryPointName")
                        .column("STATE", "state")
                        .column("DELIVERED", "ackedMsgs")
                        .column("FAILED", "failedMsgs")
                        .time("LAST FAILURE", "lastFailureTime")
                        .column("REASON", "lastFailureReason"));
    }

    @Command(
            description =
                    "Stop posting until it is resumed. Running requests finish, and messages wait on their queues.")
    void pause(@Parameters(paramLabel = "WEBHOOK") String name) {
        session.print(act(name, "pause"), "Paused webhook " + name + ".");
    }

    @Command(description = "Let a paused webhook post again.")
    void resume(@Parameters(paramLabel = "WEBHOOK") String name) {
        JsonObject webhook = act(name, "resume");
        session.print(
                webhook,
                webhook.getBoolean("enabled")
                        ? "Resumed webhook " + name + "."
                        : "Webhook " + name + " is not paused, but posts nothing until an administrator enables it.");
    }

    private JsonObject act(String name, String action) {
        return session.semp().action("/restDeliveryPoints/" + BrokerHttp.encode(name) + "/" + action, Map.of());
    }
}
