package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The acknowledgements of consecutive commits, which a VPN records while it has a replay log [LOG.md L38]. */
@Entity
@Table(name = "ack_block")
@IdClass(AckBlock.Key.class)
public class AckBlock extends VpnRow {
    @Id
    private long startOffset;

    private long firstCommitNo;
    private long firstTime;
    private long lastCommitNo;
    private long lastTime;
    private long highestMsgId;
    private byte[] content = {};

    /** A place in the log: a commit number, and a time in epoch milliseconds. */
    public record Position(long commitNo, long timeMillis) {}

    /** For the persistence provider. */
    public AckBlock() {}

    public AckBlock(String vpn, long startOffset, Position first, Position last, long highestMsgId, byte[] content) {
        super(vpn);
        this.startOffset = startOffset;
        this.firstCommitNo = first.commitNo();
        this.firstTime = first.timeMillis();
        this.lastCommitNo = last.commitNo();
        this.lastTime = last.timeMillis();
        this.highestMsgId = highestMsgId;
        this.content = content;
    }

    /** Returns the bytes of all earlier blocks, including deleted ones. */
    public long startOffset() {
        return startOffset;
    }

    public long endOffset() {
        return startOffset + content.length;
    }

    /** Returns the position from which this block and the later ones hold every acknowledgement. */
    public Position first() {
        return new Position(firstCommitNo, firstTime);
    }

    public Position last() {
        return new Position(lastCommitNo, lastTime);
    }

    public long highestMsgId() {
        return highestMsgId;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, long startOffset) implements Serializable {}
}
