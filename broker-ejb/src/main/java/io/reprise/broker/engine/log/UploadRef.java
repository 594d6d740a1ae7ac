package io.reprise.broker.engine.log;

/** A large body, stored as chunk rows before its entry. {@code upload} is its number within the epoch. */
public record UploadRef(long epoch, long upload) {}
