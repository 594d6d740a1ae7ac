package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.MessageSlot;
import java.util.List;

/** Handles the messages of a subscription that a consumer's access rules forbid it to read; see docs/security.md. Thread-safe. */
record ForbiddenMessages(DispatchMonitor monitor) {
    /** Leaves a claimed message to those who may read it. If there are none it is discarded, or the subscription would fill up. */
    void skip(EngineSession session, MessageSlot slot) {
        session.flow().recheckAccess();
        if (session.isEnded() || session.flow().mayRead(slot.topic())) {
            session.dispatch().sessionDispatcher().release(session, slot.msgId());
        } else if (session.flow().isKeptForOwner(slot.topic())
                || flows().stream().anyMatch(flow -> flow.mayRead(slot.topic()))) {
            withhold(session, slot.msgId());
        } else if (session.dispatch().reservations().reserveClaimed(session, slot.msgId())) {
            monitor.context().sink().discard(session.dispatch(), slot);
        }
    }

    private List<EngineFlow> flows() {
        synchronized (monitor) {
            return List.copyOf(monitor.flows().all());
        }
    }

    private void withhold(EngineSession session, long msgId) {
        monitor.changeAndWakeAll(() -> {
            MessageStateTable messages = monitor.messages();
            if (messages.claims().isClaimedBy(session, msgId)) {
                messages.release(session, msgId);
                messages.remoteHistory().withhold(session, msgId);
                session.flow().beginScanning(messages);
            }
        });
    }
}
