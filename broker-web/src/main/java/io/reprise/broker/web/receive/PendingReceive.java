package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import java.util.List;

/** A pending receive request, which is completed exactly once. */
interface PendingReceive {
    int maxMessages();

    /** Returns the time at which waiting ends, in epoch milliseconds. */
    long deadlineMillis();

    /** Returns whether the client allowed any waiting time. */
    boolean waits();

    /** Responds with the messages. The list is empty if none arrived in time. */
    void respond(List<UnsettledMessage> messages);

    void fail(BrokerException error);
}
