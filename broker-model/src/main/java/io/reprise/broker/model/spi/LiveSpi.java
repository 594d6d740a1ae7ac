package io.reprise.broker.model.spi;

import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;

/** {@link LiveSubjects} without default methods. The product implements this interface instead. */
public interface LiveSpi extends LiveSubjects {
    @Override
    MirrorSubscription mirror(MirrorRequest request, Runnable ready);

    @Override
    LiveTap openTap(String clientName, Runnable ready);
}
