package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.AdministrationSpi;
import java.time.Duration;
import java.util.Optional;

/** What operators do in an audited trace. */
final class AuditedOperatorSteps {
    private AuditedOperatorSteps() {}

    /** Replays the whole log, after a dry run. */
    record StartReplay(String name, int ratePerSecond, Selection selection, ReplayBacklog backlog) implements Step {
        static StartReplay draw(RandomChoices choices) {
            return new StartReplay(
                    choices.endpoint(),
                    choices.pick(0, 1, 2),
                    choices.sometimes("replay selectors", 50) ? choices.pick(Selection.values()) : Selection.ALL,
                    choices.sometimes("kept backlogs", 50)
                            ? ReplayBacklog.KEEP
                            : choices.pick(ReplayBacklog.IN_ORDER, ReplayBacklog.IN_ORDER, ReplayBacklog.DISCARD));
        }

        @Override
        public void apply(World world) {
            world.audit.endpoint(name).ifPresent(endpoint -> Refusals.OF_ACTIONS.attempt(() -> start(world, endpoint)));
        }

        private void start(World world, AuditedEndpoint endpoint) {
            ReplayRequest request = new ReplayRequest(
                    new ReplayStart.Beginning(),
                    new ReplayEnd.WholeLog(),
                    ratePerSecond,
                    selection.text,
                    backlog,
                    Optional.empty());
            EndpointLedger routes = world.ledger.endpoint(name).orElseThrow();
            endpoint.requestedReplay = new AuditedReplay(
                    endpoint,
                    world.replay().preview(MANAGEMENT, routes.kind(), name, request),
                    backlog,
                    world.audit.logged(send -> routes.matchesLogged(send) && selection.selects(send)));
            Optional.ofNullable(endpoint.replay).ifPresent(running -> running.cancelled = true);
            world.replay().start(MANAGEMENT, routes.kind(), name, request);
        }
    }

    record CancelReplay(String name) implements Step {
        @Override
        public void apply(World world) {
            world.audit
                    .endpoint(name)
                    .filter(endpoint -> endpoint.replay != null)
                    .ifPresent(endpoint -> {
                        endpoint.replay.cancelled = true;
                        world.replay().cancel(MANAGEMENT, endpoint.config.kind(), name);
                    });
        }
    }

    enum Action {
        DELETE,
        DEAD_LETTER,
        MOVE,
        RETRY,
        COPY
    }

    /** @param target the queue to which the message is moved or copied */
    record Act(String name, int index, Action action, String target) implements Step {
        static Act draw(RandomChoices choices) {
            Action action = choices.pick(Action.values());
            boolean onDeadLetter = action == Action.RETRY || (action != Action.DEAD_LETTER && choices.percent(50));
            return new Act(
                    onDeadLetter ? Ledger.DEAD : choices.anyEndpoint(), choices.below(10), action, choices.endpoint());
        }

        @Override
        public void apply(World world) {
            world.audit
                    .endpoint(name)
                    .filter(endpoint -> !endpoint.visible().isEmpty())
                    .ifPresent(endpoint -> {
                        AuditedMessage message = endpoint.visible()
                                .get(index % endpoint.visible().size());
                        if (Refusals.OF_ACTIONS.attempt(
                                        () -> act(world.administration(), endpoint, message.slot.msgId()))
                                && action != Action.COPY) {
                            message.requested.add(RemovalCause.MESSAGE_ACTION);
                            message.deletable = action == Action.DELETE;
                        }
                    });
        }

        private void act(AdministrationSpi vpn, AuditedEndpoint endpoint, long msgId) {
            EndpointMessages messages = endpoint.on(vpn);
            switch (action) {
                case DELETE -> messages.act(msgId, new MessageAction.Delete(), Duration.ZERO);
                case DEAD_LETTER -> messages.act(msgId, new MessageAction.DeadLetter(), Duration.ZERO);
                case MOVE -> messages.act(msgId, new MessageAction.Move(target), Duration.ZERO);
                case RETRY -> messages.retryOne(msgId);
                case COPY ->
                    vpn.messages(EndpointKind.QUEUE, target)
                            .copyFrom(
                                    name, messages.message(msgId).orElseThrow().replicationGroupMsgId());
            }
        }
    }
}
