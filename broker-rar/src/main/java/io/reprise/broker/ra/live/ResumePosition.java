package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.spi.StreamPosition;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The position up to which the application has received a live subscription, if any. A new flow resumes there. Thread-safe. */
public final class ResumePosition {
    final AtomicReference<@Nullable StreamPosition> ofMessages = new AtomicReference<>();
    final AtomicReference<@Nullable MirrorPosition> ofMirror = new AtomicReference<>();
    final FailedChanges failedChanges = new FailedChanges();
}
