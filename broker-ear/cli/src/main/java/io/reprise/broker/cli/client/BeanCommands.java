package io.reprise.broker.cli.client;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.model.error.DidYouMean;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "bean",
        description = "List, pause and resume the message-driven beans on the server that the URL names.")
public record BeanCommands(Session session) {
    private static final String BEAN = "A name from 'bean list', or the bean's class, with or without its package.";

    @Command(description = "List the beans with their state.")
    void list() {
        session.print(session.semp().list("/activations"), table());
    }

    @Command(description = "List the messages that beans are processing now, on all nodes.")
    void running(@Option(names = "--stacks", description = "Also print the stack of each thread.") boolean stacks) {
        List<JsonObject> rows = session.semp().list("/runningDeliveries?stacks=" + stacks);
        if (!stacks || rows.isEmpty()) {
            session.print(rows, runningTable());
            return;
        }
        session.print(
                Fields.array(rows),
                () -> rows.forEach(row -> {
                    runningTable().append(List.of(row), session.terminal());
                    Fields.text(row, "stackTrace")
                            .lines()
                            .forEach(frame -> session.terminal().line("    at " + frame));
                }));
    }

    public static Table runningTable() {
        return new Table()
                .column("BEAN", "activationName")
                .column("ENDPOINT", "endpointName")
                .column("MESSAGE", "msgId")
                .column("SECONDS", "runningSeconds")
                .column("NODE", "nodeName")
                .column("THREAD", "threadName");
    }

    @Command(description = "Stop delivering to a bean. Running deliveries finish, and messages wait on the queue.")
    void pause(@Parameters(paramLabel = "BEAN", description = BEAN) String bean) {
        act(bean, "pause");
    }

    @Command(description = "Deliver to a paused bean again.")
    void resume(@Parameters(paramLabel = "BEAN", description = BEAN) String bean) {
        act(bean, "resume");
    }

    private void act(String bean, String action) {
        JsonObject result =
                session.semp().action("/activations/" + BrokerHttp.encode(activation(bean)) + "/" + action, Map.of());
        session.print(result, () -> table().print(List.of(result), session.terminal()));
    }

    private String activation(String bean) {
        List<String> all = session.semp().list("/activations").stream()
                .map(row -> Fields.text(row, "activationName"))
                .toList();
        List<String> matching = all.stream()
                .filter(name -> spellings(name).anyMatch(bean::equals))
                .toList();
        if (matching.isEmpty()) {
            throw ExitCode.NOT_FOUND.failure("VPN '" + session.vpn() + "' has no bean '" + bean + "' on this server."
                    + DidYouMean.of(
                            bean,
                            all.stream()
                                    .flatMap(BeanCommands::spellings)
                                    .distinct()
                                    .toList()));
        }
        if (matching.size() > 1) {
            throw ExitCode.USAGE.failure(
                    "'" + bean + "' matches several beans. Give one of: " + String.join(", ", matching));
        }
        return matching.get(0);
    }

    /** An activation's name is the bean's class, {@code #} and a number that changes with each deployment. */
    private static Stream<String> spellings(String activation) {
        String type = activation.replaceFirst("#\\d+$", "");
        return Stream.of(activation, type, type.substring(type.lastIndexOf('.') + 1));
    }

    private static Table table() {
        return new Table()
                .column("BEAN", "activationName")
                .column("ENDPOINT", "endpointName")
                .column("STATE", "state")
                .column("SESSIONS", "openSessions")
                .column("DELIVERED", "deliveredMsgs")
                .column("FAILED", "failedMsgs")
                .column("REASON", "reason");
    }
}
