package io.reprise.broker.web.simulation;

import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.error.BrokerException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;

/** An application on a thread of its own. It connects again and again, each time with other options. */
abstract class Client {
    final String name;
    final Round round;
    final Dice dice;

    /** The endpoint of this client's durable subscription, or empty. */
    volatile String subscription = "";

    private int connections;
    private volatile String session = "";

    /** Counts the starts and ends of the faults that can cost this client an answer, so it is odd during one. */
    private final AtomicInteger faultEdges = new AtomicInteger();

    private final AtomicBoolean hasReceived = new AtomicBoolean();
    private FaultyProxy proxy;

    Client(String name, Round round, Dice dice) {
        this.name = name;
        this.round = round;
        this.dice = dice;
    }

    /** Puts a proxy in front of a port of the nodes. Each connection goes to any node. */
    final int connectThroughProxy(ToIntFunction<Node> port) throws IOException {
        Dice balancer = dice.split();
        proxy = new FaultyProxy(
                () -> round.vpn.nodes.any(balancer).map(port::applyAsInt).orElse(FaultyProxy.NO_SERVER), "");
        return proxy.port();
    }

    final Optional<FaultyProxy> proxy() {
        return Optional.ofNullable(proxy);
    }

    /** May create a durable subscription, before the traffic starts. */
    void subscribe() throws Exception {}

    /** Connects, sends and receives for a while, and disconnects. */
    abstract void connectOnce() throws IOException, JMSException, XAException;

    final void run() {
        Thread.currentThread().setName(name + "-" + round.vpn.name);
        while (!round.isOver()) {
            try {
                connectOnce();
            } catch (IOException
                    | UncheckedIOException
                    | JMSException
                    | JMSRuntimeException
                    | XAException
                    | BrokerException e) {
                note("failed: " + e + (e instanceof XAException xa ? ", code " + xa.errorCode : ""));
                round.awaitTick();
            } catch (RuntimeException e) {
                round.journal.violation(session + " got an undeclared exception", e);
            }
            round.awaitTick();
        }
    }

    /** Waits for the round to advance if nothing was received since the last call. Polling would starve a busy machine. */
    final void restIfIdle() {
        if (!hasReceived.getAndSet(false)) {
            round.awaitTick();
        }
    }

    final void connecting(String options) {
        session = name + " #" + ++connections + " (" + options + ")";
        note("connects as " + session);
    }

    final Unit newUnit() {
        return new Unit(session);
    }

    final void note(String text) {
        round.journal.note(name, text);
    }

    final String remoteUser() {
        return "vpn:" + round.vpn.name + ":client";
    }

    /** Chooses where to receive. There is nothing to choose once all that this client can read is drained. */
    final Optional<String> drawEndpoint() {
        List<String> open = Stream.concat(Vpn.QUEUES.stream(), Stream.of(Vpn.DEAD, subscription))
                .filter(round::needsConsumer)
                .toList();
        return open.isEmpty() ? Optional.empty() : Optional.of(dice.oneOf(open));
    }

    /** Draws whether to do something that would delay the final drain. */
    final boolean misbehaves(int percent) {
        return dice.percent(percent) && !round.isDraining();
    }

    final SentMessage drawMessage(Unit unit, String topic, int maxBytes) {
        int bytes = dice.percent(4) ? dice.pick(30_000, 120_000, 300_000) : dice.pick(0, 100, 100, 2_000);
        SentMessage message = round.ledger.newMessage(
                unit,
                topic,
                Math.min(bytes, maxBytes),
                dice.pick(4, 4, 4, 1, 8),
                dice.percent(5) ? dice.pick(20, 1_000) : 0);
        note("sends " + message.key() + " to " + topic);
        return message;
    }

    final void received(Unit unit, String endpoint, String body) {
        hasReceived.set(true);
        note("received " + round.ledger.received(unit, endpoint, body) + " from " + endpoint);
    }

    final void faultStartsOrEnds() {
        faultEdges.incrementAndGet();
    }

    final int faultsEnded() {
        return faultEdges.get() / 2;
    }

    final int faultsStarted() {
        return (faultEdges.get() + 1) / 2;
    }
}
