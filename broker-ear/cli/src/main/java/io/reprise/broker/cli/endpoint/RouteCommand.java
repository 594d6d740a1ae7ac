package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "route", description = "Show which queues would get a message on a topic. Sends nothing.")
public final class RouteCommand implements Runnable {

    @Parameters(paramLabel = "TOPIC")
    private String topic = "";

    private final Session session;

    public RouteCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        List<JsonObject> routes = session.semp().list("/routes?topic=" + BrokerHttp.encode(topic));
        session.print(
                routes,
                new Table()
                        .column("ENDPOINT", "endpointName")
                        .column("TYPE", "endpointType")
                        .column("OUTCOME", "outcome")
                        .column("SUBSCRIPTION", "subscriptionTopic")
                        .column("DETAIL", "description"));
        if (routes.stream().noneMatch(route -> Fields.text(route, "outcome").matches("receives|conditional"))) {
            session.terminal().note("No endpoint would get a message on '" + topic + "'.");
        }
    }
}
