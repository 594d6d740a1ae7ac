package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** One block of the index of {@link LogEntry} rows: how much of each row in a range of commits is still in use [LOG.md L16, L17]. */
@Entity
@Table(name = "entry_block")
@IdClass(EntryBlock.Key.class)
public class EntryBlock extends VpnRow {

    @Id
    private long firstCommitNo;

    private byte[] content = {};

    /** For the persistence provider. */
    public EntryBlock() {}

    public EntryBlock(String vpn, long firstCommitNo, byte[] content) {
        super(vpn);
        this.firstCommitNo = firstCommitNo;
        this.content = content;
    }

    public long firstCommitNo() {
        return firstCommitNo;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, long firstCommitNo) implements Serializable {}
}
