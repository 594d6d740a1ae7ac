package io.reprise.broker.engine.log;

/**
 * Refers to a large body that was uploaded as chunk rows before its entry was written.
 *
 * @param epoch the ownership epoch of the upload
 * @param upload its number within the epoch
 */
public record UploadRef(long epoch, long upload) {}
