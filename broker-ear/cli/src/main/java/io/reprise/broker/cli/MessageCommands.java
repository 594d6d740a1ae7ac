package io.reprise.broker.cli;

import jakarta.json.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "message", description = "Inspect one message and act on it.")
record MessageCommands(Session session) {
    @Command(description = "Show a message without consuming it. --json has every attribute.")
    void get(@Parameters(paramLabel = "QUEUE") String queue, @Parameters(paramLabel = "ID") long id) {
        JsonObject message = session.semp().monitor(Semp.queue(queue) + "/msgs/" + id);
        session.print(
                message,
                () -> new Table()
                        .column("ID", "msgId")
                        .column("Topic", "topic")
                        .time("Received", "spooledTime")
                        .column("State", "state")
                        .column("Deliveries", "deliveryCount")
                        .column("Payload", "payloadPreview")
                        .describe(message, session.terminal()));
    }
}
