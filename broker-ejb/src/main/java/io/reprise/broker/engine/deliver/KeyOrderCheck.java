package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.log.KeyHash;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session's next message from overtaking an earlier one with the same key ({@code BlockedKeys}). Reads happen
 * outside the {@link DispatchMonitor}. Thread-safe.
 */
record KeyOrderCheck(DispatchMonitor monitor) {

    /** Returns false if the message must wait for an earlier one of its key, or was removed. The session then no longer has it. */
    boolean admits(EngineSession session, long msgId, Message message) {
        Integer keyHash = monitor.config().settings().partitionCount() == 0 ? null : KeyHash.of(message);
        if (keyHash == null || monitor.redo().isSerial()) {
            return true;
        }
        while (true) {
            long blocking;
            synchronized (monitor) {
                MessageStateTable messages = monitor.messages();
                if (!messages.claims().isClaimedBy(session, msgId)) {
                    return false;
                }
                blocking = messages.blockedKeys().nextUnidentified(msgId);
                if (blocking == FreeMessages.NONE && messages.blockedKeys().admit(msgId, keyHash)) {
                    return true;
                }
                if (blocking == FreeMessages.NONE) {
                    messages.park(msgId);
                    break;
                }
            }
            Integer blockedHash = blocking == msgId ? keyHash : readKeyHash(blocking);
            synchronized (monitor) {
                monitor.messages().blockedKeys().identify(blocking, blockedHash);
            }
        }
        monitor.change(() -> {}); // wakes a session to which the partition may have moved
        return false;
    }

    /** A damaged message has no key here. The session that takes it reports and withholds it [LOG.md L11]. */
    private @Nullable Integer readKeyHash(long msgId) {
        try {
            StoredContent stored = monitor.context().reader().readSingle(msgId);
            return stored == null ? null : KeyHash.of(MessageCodec.decode(stored.content()));
        } catch (StoreUnavailableException e) {
            throw e.readFailure("message " + msgId + " on " + monitor.config().label());
        } catch (RuntimeException damaged) {
            return null;
        }
    }
}
