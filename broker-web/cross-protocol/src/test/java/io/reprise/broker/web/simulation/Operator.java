package io.reprise.broker.web.simulation;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.AdministrationSpi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Changes the configuration, starts replays and acts on messages, whatever the clients and the faults are doing. */
final class Operator {
    /** A request that takes messages off an endpoint. If one is in flight, the request can take effect much later. */
    private record Request(String endpoint, MessageEvent.Type effect, long fromMillis, long toMillis, long msgId) {}

    private static final long ALL_MESSAGES = 0;

    final Configuration configuration;
    final Replays replays;

    private final Round round;
    private final Vpn vpn;
    private final Dice dice;
    private final List<Request> requests = new ArrayList<>();
    private String endpoint = Vpn.QUEUES.get(0);

    Operator(Round round, Dice dice) {
        this.round = round;
        this.dice = dice;
        vpn = round.vpn;
        configuration = new Configuration(round, dice);
        replays = new Replays(round, configuration.history, dice);
    }

    /** Successive steps often concern the same endpoint, so that changes fall into its replay or meet its full quota. */
    void step() {
        if (dice.percent(30)) {
            endpoint = dice.oneOf(dice.percent(50) ? Vpn.QUEUES : configuration.endpoints());
        }
        try {
            replays.watchStarts();
            configuration.undoSome();
            switch (dice.below(20)) {
                case 0, 1 -> replay();
                case 2 -> round.publishBacklog(dice, dice.oneOf(Vpn.DESTINATIONS));
                case 3 -> configuration.fill(endpoint);
                case 4, 5 -> configuration.addOrDeleteDivert(dice.oneOf(Vpn.DESTINATIONS));
                case 6 -> configuration.toggleSubscription(dice.oneOf(Vpn.QUEUES));
                case 7 -> actOnOneMessage();
                case 8 -> actOnAllMessages();
                case 9 ->
                    dice.<Runnable>pick(
                                    this::cancelReplay, this::trimLog, this::recreateQueue, configuration::recreateLog)
                            .run();
                case 10, 11, 12 -> configuration.changeAnyOtherObject();
                default -> configuration.changeEndpoint(endpoint);
            }
        } catch (BrokerException e) {
            configuration.refused(e);
        }
    }

    /** A replay of a round's few messages is short, so a change follows at once. */
    private void replay() {
        replays.start(endpoint);
        if (dice.percent(50)) {
            configuration.addOrDeleteDivert(dice.oneOf(Vpn.TOPICS));
        } else {
            configuration.changeEndpoint(endpoint);
        }
    }

    private void cancelReplay() {
        replays.cancel(endpoint);
    }

    private void trimLog() {
        replays.trimLog(Journal.CLOCK.instant().minusMillis(dice.below(1_000)));
    }

    private void recreateQueue() {
        String queue = dice.oneOf(Vpn.QUEUES);
        replays.checkLast(queue);
        configuration.recreateQueue(queue);
    }

    private void actOnOneMessage() {
        String target = dice.oneOf(Vpn.QUEUES);
        MessageEvent.Type effect =
                dice.pick(MessageEvent.Type.DELETED, MessageEvent.Type.DEAD_LETTERED, MessageEvent.Type.MOVED);
        MessageAction action = switch (effect) {
            case DELETED -> new MessageAction.Delete();
            case MOVED -> new MessageAction.Move(target);
            default -> new MessageAction.DeadLetter();
        };
        for (MessageView message :
                vpn.call(administration -> messages(administration).after(0, 2))) {
            round.journal.note("operator", action + " of message " + message.msgId() + " on " + endpoint);
            requests.add(new Request(endpoint, effect, Journal.now(), Long.MAX_VALUE, message.msgId()));
            vpn.awaitNextCommit();
            vpn.run(administration -> messages(administration).act(message.msgId(), action, Duration.ZERO));
        }
    }

    private void actOnAllMessages() {
        MessageEvent.Type effect =
                dice.pick(MessageEvent.Type.DELETED, MessageEvent.Type.DEAD_LETTERED, MessageEvent.Type.RETRIED);
        endpoint = effect == MessageEvent.Type.RETRIED ? Vpn.DEAD : endpoint;
        round.journal.note("operator", "has the messages on " + endpoint + " " + effect.text());
        long fromMillis = Journal.now();
        vpn.awaitNextCommit();
        try {
            vpn.call(administration -> switch (effect) {
                case DELETED -> messages(administration).delete(Vpn.SELECTOR);
                case RETRIED -> messages(administration).retry("");
                default -> messages(administration).deadLetter("");
            });
        } finally {
            requests.add(new Request(endpoint, effect, fromMillis, Journal.now(), ALL_MESSAGES));
        }
    }

    private EndpointMessages messages(AdministrationSpi administration) {
        return administration.messages(Vpn.kind(endpoint), endpoint);
    }

    boolean askedFor(MessageEvent event) {
        return requests.stream()
                .anyMatch(request -> request.endpoint().equals(event.endpointName())
                        && request.effect() == event.type()
                        && (request.msgId() == ALL_MESSAGES || request.msgId() == event.msgId())
                        && request.fromMillis() <= event.timeMillis()
                        && event.timeMillis() <= request.toMillis());
    }
}
