package io.reprise.broker.web.receive;

import jakarta.ws.rs.container.AsyncResponse;

/** One consumer, on this node or another. Results are JSON bodies; an unknown consumer is {@code NOT_FOUND}. */
interface ConsumerHandle {
    void delete();

    /** Resumes the response when there are messages or the wait is over. */
    void receive(ReceiveRequest request, AsyncResponse response);

    byte[] unsettled();

    byte[] settle(SettleRequest request);
}
