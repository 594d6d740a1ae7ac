package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.deliver.state.UnappliedSends.Send;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.consumer.DueSends;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a receive see the {@code UnappliedSends} that are due for it. It waits only if it would otherwise get nothing, or a message that
 * such a send overtakes or replaces. Used by the session's receiving thread.
 *
 * @param take takes from what has been applied
 */
record TakeAfterSends(EngineSession session, DueSends due, Supplier<@Nullable EngineDelivery> take) {
    /** Takes the message that would be next if the sends were applied, or null if there is none without them. */
    @Nullable
    EngineDelivery inOrder() {
        EndpointSettings settings = session.dispatch().config().settings();
        // The sends are listed first, because one may be applied between the take and the comparison.
        List<Send> earlier = mayReorder(settings) ? dueSends() : List.of();
        EngineDelivery taken = take.get();
        if (taken == null || earlier.isEmpty()) {
            return taken;
        }
        List<Send> preceding = earlier.stream()
                .filter(send -> replaces(send.message(), taken.message(), settings)
                        || overtakes(send.message(), taken.message(), settings))
                .toList();
        if (preceding.isEmpty()) {
            return taken;
        }
        taken.release();
        preceding.forEach(Send::await);
        return take.get();
    }

    /** Like {@link #inOrder}, but returns null only if there is no message with the sends either. */
    @Nullable
    EngineDelivery waitingIfEmpty() {
        EngineDelivery taken = inOrder();
        if (taken != null || session.isEnded() || !session.flow().isActive()) {
            return taken;
        }
        dueSends().stream().filter(send -> isWanted(send.message())).forEach(Send::await);
        return inOrder();
    }

    private List<Send> dueSends() {
        long endpointId = session.dispatch().config().id();
        return session.context().sends().dueFor(due, send -> send.goesTo(endpointId));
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
        ArrivedMessage arrived =
                new ArrivedMessage(sent, session.context().clock().millis());
        return sent.deliveryTimeMillis() <= arrived.arrivalMillis()
                && session.context().endpointSelectors().test(session.dispatch().config(), arrived)
                && (scan == null || scan.selector().matches(arrived, 1));
    }
}
