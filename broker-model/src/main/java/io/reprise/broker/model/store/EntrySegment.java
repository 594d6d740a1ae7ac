package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The summary of consecutive {@link EntryBlock} rows, which a VPN then need not read when it opens [LOG.md L54]. */
@Entity
@Table(name = "entry_segment")
@IdClass(EntrySegment.Key.class)
public class EntrySegment extends VpnRow {
    @Id
    private long firstCommitNo;

    private long endCommitNo;
    private byte[] content = {};

    /** For the persistence provider. */
    public EntrySegment() {}

    public EntrySegment(String vpn, long firstCommitNo, long endCommitNo, byte[] content) {
        super(vpn);
        this.firstCommitNo = firstCommitNo;
        this.endCommitNo = endCommitNo;
        this.content = content;
    }

    public long firstCommitNo() {
        return firstCommitNo;
    }

    /** Returns the commit after the last that it covers. */
    public long endCommitNo() {
        return endCommitNo;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, long firstCommitNo) implements Serializable {}
}
