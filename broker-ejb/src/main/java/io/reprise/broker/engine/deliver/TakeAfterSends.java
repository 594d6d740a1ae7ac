package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.UnappliedSends.Send;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.PollLoop;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a receive see the {@link UnappliedSends} that began before it. It waits only if it would otherwise get nothing, or a message that
 * such a send overtakes or replaces. A {@link WaitBudget} limits the latter waits for other threads' sends. Used by the session's receiving thread.
 *
 * @param startNanos when the receive began
 * @param take takes from what has been applied
 */
record TakeAfterSends(EngineSession session, long startNanos, Supplier<@Nullable EngineDelivery> take) {
    /** Takes the message that would be next if the sends were applied, or null if there is none without them. */
    @Nullable
    EngineDelivery inOrder() {
        EndpointSettings settings = session.dispatch().config().settings();
        // The sends are listed first, because one may be applied between the take and the comparison.
        List<Send> earlier = mayReorder(settings) ? earlierSends() : List.of();
        EngineDelivery taken = take.get();
        if (taken == null || earlier.isEmpty()) {
            return taken;
        }
        boolean mayWait =
                session.context().sends().alwaysWait() || session.reorderWaits().allowsWait();
        List<Send> preceding = earlier.stream()
                .filter(send -> mayWait || send.isOfThread(session.poller()))
                .filter(send -> replaces(send.message(), taken.message(), settings)
                        || overtakes(send.message(), taken.message(), settings))
                .toList();
        if (preceding.isEmpty()) {
            return taken;
        }
        taken.release();
        long waitStartNanos = System.nanoTime();
        preceding.forEach(Send::await);
        session.reorderWaits().charge(waitStartNanos);
        return take.get();
    }

    /** Call it after a take has found no message, if the client goes on waiting. */
    @Nullable
    EngineDelivery afterWaitingForNow(PollLoop loop) {
        if (session.isEnded()) {
            return null;
        }
        session.context().sends().beforeReceive(startNanos, wantedSends(), loop).forEach(Send::await);
        return inOrder();
    }

    /** Call it instead if the client would be told that there is none. */
    @Nullable
    EngineDelivery afterWaiting(PollLoop loop) {
        return !session.isEnded()
                        && session.flow().isActive()
                        && session.context().sends().awaitForReceive(startNanos, wantedSends(), loop, session.poller())
                ? inOrder()
                : null;
    }

    private Predicate<Send> wantedSends() {
        long endpointId = session.dispatch().config().id();
        return send -> send.goesTo(endpointId) && isWanted(send.message());
    }

    private List<Send> earlierSends() {
        long endpointId = session.dispatch().config().id();
        return session.context().sends().beforeReceive(startNanos, send -> send.goesTo(endpointId));
    }

    private boolean mayReorder(EndpointSettings settings) {
        return settings.isLastValueQueue()
                || !settings.lastValueKey().isEmpty()
                || (settings.respectMsgPriorityEnabled()
                        && (session.context().sends().hasPriorities()
                                || session.dispatch().sessionDispatcher().hasPriorities()));
    }

    private boolean overtakes(Message sent, Message taken, EndpointSettings settings) {
        return settings.respectMsgPriorityEnabled() && sent.priority() > taken.priority() && isWanted(sent);
    }

    private static boolean replaces(Message sent, Message taken, EndpointSettings settings) {
        if (settings.isLastValueQueue()) {
            return true;
        }
        KeyDigest key = MessageKeys.lastValue(sent, settings.lastValueKey());
        return key != null && key.equals(MessageKeys.lastValue(taken, settings.lastValueKey()));
    }

    private boolean isWanted(Message sent) {
        SelectorScan scan = session.flow().scan();
        return sent.deliveryTimeMillis() <= session.context().clock().millis()
                && session.context().endpointSelectors().test(session.dispatch().config(), sent)
                && (scan == null || scan.selector().matches(sent, 1));
    }
}
