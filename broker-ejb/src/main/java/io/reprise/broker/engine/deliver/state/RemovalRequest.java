package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.model.management.MessageAction;

/** An administrator's wait for a message that is in flight. Exactly one of the callbacks runs, and none may block. */
public interface RemovalRequest {
    MessageAction action();

    /** The attempt has ended, and the message is reserved. The request must remove or restore it. */
    void onReserved();

    /** The message was acknowledged or removed. */
    void onGone();

    void onCancelled(String reason);
}
