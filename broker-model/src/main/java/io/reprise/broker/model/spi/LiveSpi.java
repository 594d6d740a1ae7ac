package io.reprise.broker.model.spi;

import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveTap;

/** {@link LiveSubjects} without default methods. The product implements this interface instead. */
public interface LiveSpi extends LiveSubjects {
    @Override
    LiveTap openTap(String clientName, Runnable ready);
}
