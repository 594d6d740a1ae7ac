package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.LargeBody;

/**
 * Refers to a large body that is stored as chunk rows ahead of its commit.
 *
 * @param epoch the number of the VPN's takeover after which it was stored
 * @param upload its number within that epoch
 */
public record UploadRef(long epoch, long upload) {
    public static UploadRef of(LargeBody.Id id) {
        return new UploadRef(id.epoch(), id.upload());
    }
}
