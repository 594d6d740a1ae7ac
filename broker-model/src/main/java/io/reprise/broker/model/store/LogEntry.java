package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a VPN's storage log: the row that holds all changes and messages of one commit [LOG.md L1, L7, L11]. The
 * primary key fences former owners, because two owners cannot both insert the same commit number.
 */
@Entity
@Table(name = "log_entry")
@IdClass(LogEntry.Key.class)
public class LogEntry extends VpnRow {

    @Id
    private long commitNo;

    private long epoch;

    private long nonce;

    private long firstMsgId;

    private long lastMsgId;

    private long firstTime;

    private long lastTime;

    private int bodyBytes;

    private byte[] head = {};

    private byte @Nullable [] body;

    /** For the persistence provider. */
    public LogEntry() {}

    public LogEntry(
            String vpn,
            long commitNo,
            long epoch,
            long nonce,
            long firstMsgId,
            long lastMsgId,
            long firstTime,
            long lastTime,
            int bodyBytes,
            byte[] head,
            byte @Nullable [] body) {
        super(vpn);
        this.commitNo = commitNo;
        this.epoch = epoch;
        this.nonce = nonce;
        this.firstMsgId = firstMsgId;
        this.lastMsgId = lastMsgId;
        this.firstTime = firstTime;
        this.lastTime = lastTime;
        this.bodyBytes = bodyBytes;
        this.head = head;
        this.body = body;
    }

    /** Creates an entry that was read without its body. */
    public LogEntry(
            String vpn,
            long commitNo,
            long epoch,
            long nonce,
            long firstMsgId,
            long lastMsgId,
            long firstTime,
            long lastTime,
            int bodyBytes,
            byte[] head) {
        this(vpn, commitNo, epoch, nonce, firstMsgId, lastMsgId, firstTime, lastTime, bodyBytes, head, null);
    }

    /** Returns the commit number. The numbers are consecutive, starting at 1. */
    public long commitNo() {
        return commitNo;
    }

    /** Returns the {@link VpnOwner} epoch (period of ownership) in which the entry was written. */
    public long epoch() {
        return epoch;
    }

    /** Returns a random value that is the same in all attempts to write this entry [LOG.md L2]. */
    public long nonce() {
        return nonce;
    }

    /** Returns the first message id assigned in this entry; 0 if none. */
    public long firstMsgId() {
        return firstMsgId;
    }

    /** Returns the last message id assigned in this entry; 0 if none. */
    public long lastMsgId() {
        return lastMsgId;
    }

    /** Returns when the entry's first message was accepted, in Unix milliseconds. */
    public long firstTime() {
        return firstTime;
    }

    /** Returns when the entry's last message was accepted, in Unix milliseconds. */
    public long lastTime() {
        return lastTime;
    }

    /** Returns the length of {@code body}, even if the body was not read. */
    public int bodyBytes() {
        return bodyBytes;
    }

    /** Returns the encoded metadata: the state changes, the list of messages and the running totals. */
    public byte[] head() {
        return head;
    }

    /** Returns the encoded payloads; null if only the metadata was read. */
    public byte @Nullable [] body() {
        return body;
    }

    public record Key(String vpn, long commitNo) implements Serializable {}
}
