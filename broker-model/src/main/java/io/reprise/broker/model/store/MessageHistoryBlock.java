package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/**
 * What consecutive commits did to messages [LOG.md L33]. Offsets count the bytes that a VPN's blocks are charged, so the first and
 * the last block give the size of all.
 */
@Entity
@Table(name = "message_history")
@IdClass(MessageHistoryBlock.Key.class)
public class MessageHistoryBlock extends VpnRow {

    @Id
    private long startOffset;

    private long endOffset;
    private long lastCommitNo;
    private long lastTime;
    private byte[] idHashes = {};
    private byte[] content = {};

    /** For the persistence provider. */
    public MessageHistoryBlock() {}

    /** Creates a block without its content. */
    public MessageHistoryBlock(
            String vpn, long startOffset, long endOffset, long lastCommitNo, long lastTime, byte[] idHashes) {
        super(vpn);
        this.startOffset = startOffset;
        this.endOffset = endOffset;
        this.lastCommitNo = lastCommitNo;
        this.lastTime = lastTime;
        this.idHashes = idHashes;
    }

    public MessageHistoryBlock withContent(byte[] bytes) {
        MessageHistoryBlock block =
                new MessageHistoryBlock(vpn(), startOffset, endOffset, lastCommitNo, lastTime, idHashes);
        block.content = bytes;
        return block;
    }

    public long startOffset() {
        return startOffset;
    }

    /** Returns the offset at which the next block starts. */
    public long endOffset() {
        return endOffset;
    }

    public long lastCommitNo() {
        return lastCommitNo;
    }

    /** Returns the time of its last commit, in Unix milliseconds. */
    public long lastTime() {
        return lastTime;
    }

    /** Returns the sorted 32-bit hashes of the ids that the content mentions. */
    public byte[] idHashes() {
        return idHashes;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, long startOffset) implements Serializable {}
}
