package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.model.live.MirrorEvent;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.vpn.Caller;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A mirror that another node serves. */
record LinkedMirror(LinkedStream<MirrorEvent, MirrorPosition> stream) implements MirrorSubscription {
    static LinkedMirror open(Link link, Caller caller, MirrorRequest request, Runnable ready) {
        return new LinkedMirror(link.handler(LinkedStreams.class)
                .open(LiveCall.MirrorBatch.class, ready, id -> new LiveCall.OpenMirror(id, caller, request)));
    }

    /** Skips expired values. The owner reports their deletion. */
    @Override
    public @Nullable MirrorEvent poll() {
        MirrorEvent event = stream.next();
        while (event instanceof MirrorEvent.Value value && stream.isExpired(value.message())) {
            event = stream.next();
        }
        return event;
    }

    @Override
    public Optional<MirrorPosition> idlePosition() {
        return stream.idlePosition();
    }

    @Override
    public boolean isEnded() {
        return stream.isEnded();
    }

    @Override
    public String endReason() {
        return stream.endReason();
    }

    @Override
    public void close() {
        stream.close();
    }
}
