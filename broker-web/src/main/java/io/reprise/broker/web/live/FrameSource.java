package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveSubjects;
import org.jspecify.annotations.Nullable;

/** A subscription as the frames that its client gets. Only one thread may take frames at a time. */
interface FrameSource {
    /** A valid request for a subscription. */
    interface Request {
        /** Subscribes; see {@link LiveSubjects#subscribe}. */
        FrameSource open(LiveSubjects live, String clientName, Runnable ready);
    }

    /** Returns the next frame, or null if none is available. */
    @Nullable
    StreamFrame next();

    /** Returns the server-sent event that keeps a quiet connection open. */
    byte[] heartbeat();

    /** Returns whether the broker has ended the subscription, and all its frames were taken. */
    boolean isEnded();

    /** Returns why the broker ended the subscription; otherwise empty. */
    String endReason();

    void close();
}
