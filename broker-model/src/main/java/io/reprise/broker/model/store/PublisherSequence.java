package io.reprise.broker.model.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The sequence numbers accepted from one publisher, kept for duplicate detection. */
@Entity
@Table(name = "publisher_sequence")
@IdClass(PublisherSequence.Key.class)
public class PublisherSequence extends CheckpointRow {

    @Id
    private String publisherId = "";

    private long highest;

    @Column(name = "window_bits")
    private byte[] window = {};

    /** For the persistence provider. */
    public PublisherSequence() {}

    public PublisherSequence(String vpn, String publisherId, long asOf, long highest, byte[] window) {
        super(vpn, asOf);
        this.publisherId = publisherId;
        this.highest = highest;
        this.window = window;
    }

    /**
     * Returns the publisher id, prefixed with the username unless that is {@code default}. It is case-sensitive, and
     * has at most 300 characters.
     */
    public String publisherId() {
        return publisherId;
    }

    /** Returns the highest accepted sequence. */
    public long highest() {
        return highest;
    }

    /** Returns a bitmap of the accepted sequences among the 1,024 below the highest; at most 128 bytes. */
    public byte[] window() {
        return window;
    }

    public record Key(String vpn, String publisherId) implements Serializable {}
}
