package io.reprise.broker.web.simulation;

import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Breaks connections and moves the VPN, one fault at a time. A round has only some of the kinds, so that the loss that an unplanned
 * fault may cause does not hide one at a handover.
 */
final class Faults implements Callable<Void> {
    private enum Kind {
        CLIENT_NETWORK(60, false, Integer.MAX_VALUE),
        DATABASE_NETWORK(20, false, 2),
        RESTART(8, false, 1),
        CRASH(6, false, 1),
        HANDOVER(75, true, 5),
        LINK(20, true, 2);

        private final int percentOfRounds;
        private final boolean needsCluster;
        private final int maxPerRound;

        Kind(int percentOfRounds, boolean needsCluster, int maxPerRound) {
            this.percentOfRounds = percentOfRounds;
            this.needsCluster = needsCluster;
            this.maxPerRound = maxPerRound;
        }
    }

    private interface Action {
        void run() throws Exception;
    }

    private final Round round;
    private final Nodes nodes;
    private final List<Client> clients;
    private final Dice dice;
    private final List<Kind> kinds;

    Faults(Round round, List<Client> clients, Dice dice) {
        this.round = round;
        this.clients = clients;
        this.dice = dice;
        nodes = round.vpn.nodes;
        kinds = Stream.of(Kind.values())
                .filter(kind -> dice.percent(kind.percentOfRounds) && (nodes.size > 1 || !kind.needsCluster))
                .filter(kind -> round.mayStopNodes || (kind != Kind.RESTART && kind != Kind.CRASH))
                .toList();
    }

    @Override
    public Void call() throws Exception {
        Map<Kind, Integer> counts = new HashMap<>();
        while (!kinds.isEmpty() && !round.isDraining()) {
            Kind kind = dice.oneOf(kinds);
            for (int ticks = dice.below(kind == Kind.CLIENT_NETWORK ? 2 : 8);
                    ticks >= 0 && !round.isDraining();
                    ticks--) {
                round.awaitTick();
            }
            dice.pause(20);
            if (counts.merge(kind, 1, Integer::sum) <= kind.maxPerRound) {
                inject(kind, dice.oneOf(nodes.running()));
                round.count("fault " + kind);
            }
        }
        return null;
    }

    private void inject(Kind kind, Node node) throws Exception {
        switch (kind) {
            case CLIENT_NETWORK -> {
                Client client = dice.oneOf(clients.stream()
                        .filter(remote -> remote.proxy().isPresent())
                        .toList());
                during(
                        "network of " + client.name,
                        List.of(client),
                        () -> dropAndCut(client.proxy().orElseThrow()));
            }
            case DATABASE_NETWORK ->
                during("database connections of " + node.name, List.of(), () -> dropAndCut(node.database));
            case RESTART -> during("restart of " + node.name, List.of(), () -> nodes.restart(node));
            case CRASH ->
                during("crash of " + node.name, clients, () -> nodes.crashAndReplace(node, this::cutAllClients));
            case HANDOVER -> during("handover", List.of(), () -> handOver(node));
            case LINK ->
                during("link of " + node.name, List.of(), () -> {
                    node.link.hold();
                    dice.pause(50);
                    node.link.cut();
                    dice.pause(100);
                    node.link.merge();
                });
        }
    }

    /** @param exposed the clients that may miss an answer */
    private void during(String fault, List<Client> exposed, Action action) throws Exception {
        round.journal.note("fault", fault + " begins");
        exposed.forEach(Client::faultStartsOrEnds);
        action.run();
        round.vpn.call(administration -> administration.transactions().list());
        exposed.forEach(Client::faultStartsOrEnds);
        round.journal.note("fault", fault + " ends");
    }

    private void cutAllClients() {
        clients.forEach(client -> client.proxy().ifPresent(FaultyProxy::cutAll));
    }

    private void dropAndCut(FaultyProxy proxy) {
        dice.<Runnable>pick(proxy::blackHole, proxy::dropAnswers, () -> {}).run();
        dice.pause(80);
        proxy.cutAll();
    }

    /** The messages keep the consumers busy at the moment of the handover. */
    private void handOver(Node asked) {
        round.publishBacklog(dice, TopicName.QUEUE_PREFIX + round.automaticallyReadQueue);
        round.tick();
        dice.pause(20);
        String owner = asked.broker.cluster().owner(round.vpn.name).orElse("");
        Node next = nodes.running().stream()
                .filter(node -> !node.name.equals(owner))
                .findFirst()
                .orElseThrow();
        try {
            asked.broker.cluster().handovers().orElseThrow().handOver(round.vpn.name, next.name);
        } catch (BrokerException e) {
            round.journal.note("fault", "the handover failed: " + e);
        }
    }
}
