package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;

/** The size up to which a drain's target accepts messages. The engine enforces it; the drain asks first, to name the message. */
record SizeLimit(EndpointKey target, EndpointSettings settings) {
    /** A message that fits once the target's {@code maxMsgSize} is raised. */
    static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final long sizeBytes;

        private Exceeded(String reason, long sizeBytes) {
            super(reason);
            this.sizeBytes = sizeBytes;
        }
    }

    static SizeLimit of(Pairing pairing) {
        EndpointBacklog backlog = pairing.backlog();
        return new SizeLimit(
                pairing.endpoint(),
                backlog == null
                        ? EndpointSettings.standard(pairing.endpoint().kind())
                        : backlog.endpoint().settings());
    }

    /** Returns the size in Artemis up to which any message fits. Two bytes of its text become at most three. */
    long safeArtemisBytes() {
        return Math.min(settings.maxMsgSizeBytes(), LargeBody.MAX_WHOLE_BYTES) / 2;
    }

    int maxBytes(boolean deadLetter) {
        return deadLetter ? settings.maxDeadLetterBytes() : settings.maxMsgSizeBytes();
    }

    /** Throws {@link Exceeded} unless the message fits. */
    void require(long artemisId, long sizeBytes, boolean deadLetter) {
        if (sizeBytes > maxBytes(deadLetter)) {
            throw new Exceeded(
                    "Message %s has %s bytes, above maxMsgSize=%s. Raise the limit: reprise %s update %s --set maxMsgSize=%2$s"
                            .formatted(
                                    artemisId,
                                    sizeBytes,
                                    maxBytes(deadLetter),
                                    target.isQueue() ? "queue" : "topic-endpoint",
                                    shellName()),
                    sizeBytes);
        }
    }

    /** An endpoint's name cannot have a single quote. */
    private String shellName() {
        return target.name().matches("[\\w./-]+") ? target.name() : "'" + target.name() + "'";
    }
}
