package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.Collection;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Removes erased messages from what a VPN keeps in memory for live subscribers [LOG.md L41]. Thread-safe. */
public final class LiveEraser {
    private final LiveLoop loop;
    private final LiveState state;
    private final DelayedMessages delayed;

    LiveEraser(LiveLoop loop, LiveState state, DelayedMessages delayed) {
        this.loop = loop;
        this.state = state;
        this.delayed = delayed;
    }

    /** Returns the ids of those messages that are in their subject's history. */
    public Set<Long> inHistory(Collection<MessageSlot> slots) {
        return loop.call(() ->
                slots.stream().filter(this::isInHistory).map(MessageSlot::msgId).collect(Collectors.toSet()));
    }

    private boolean isInHistory(MessageSlot slot) {
        return state.subjects().isInHistory(slot.topic(), slot.msgId());
    }

    /** Makes subscribers skip stored messages, as they skip expired ones. Snapshots are removed through the log instead. */
    public void eraseStored(LongPredicate erased) {
        long msgId = 0;
        do {
            long afterMsgId = msgId;
            msgId = loop.call(() -> state.subjects().history().erase(erased, afterMsgId));
        } while (msgId != 0);
        loop.call(() -> {
            state.eraseBuffered(content -> erased.test(content.msgId()));
            return true;
        });
    }

    /** Drops the direct messages that wait for their delivery time or for a subscriber. */
    public void eraseDirect(Predicate<ArrivedMessage> erased) {
        delayed.eraseDirect(erased);
        loop.call(() -> {
            state.eraseBuffered(content -> content.isDirectAnd(erased));
            return true;
        });
    }
}
