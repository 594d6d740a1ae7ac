package io.reprise.broker.engine.cluster;

import java.util.function.Supplier;

/** The answer to one request. Only the first answer counts. Thread-safe, and never blocks. */
public interface Reply {
    void answer(byte[] frame);

    /** Fails the request. A {@code BrokerException} keeps its code and text; anything else is logged as an internal error. */
    void fail(RuntimeException cause);

    /** Runs blocking work on a worker, and answers with its result or failure. The caller's next {@link Link} opens only after it. */
    void answerFromWorker(Supplier<byte[]> work);
}
