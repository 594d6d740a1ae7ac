package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.SubscriptionLifecycle;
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

    SubscriptionLifecycle subscription();
}
