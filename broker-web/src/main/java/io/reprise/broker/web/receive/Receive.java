package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import java.util.List;

/** A pending receive request, which is completed exactly once. */
interface Receive {
    /** Returns the maximum number of messages to return. */
    int max();

    /** Returns the time at which waiting ends, in epoch milliseconds. */
    long deadlineMillis();

    /** Returns whether the client allowed any waiting time. */
    boolean waits();

    /** Responds with the messages. The list is empty if none arrived in time. */
    void answer(List<Held> messages);

    /** Responds with an error. */
    void refuse(BrokerException refusal);
}
