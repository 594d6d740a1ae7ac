package io.reprise.broker.engine.collection;

import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * A bitmap for ids that keep coming and going. A plain {@link Roaring64Bitmap} leaves an unused array slot behind each time that a block of
 * 65,536 ids becomes empty, and visits all such slots to count its ids. This one drops them after 256 removals, or after as many as a 64th of
 * its ids if that is more. Do not iterate over it while calling {@link #removeLong}. Not thread-safe.
 */
public final class CompactingBitmap extends Roaring64Bitmap {
    private static final int MIN_REMOVALS = 256;

    /** Copying takes longer for more ids, so it happens less often. */
    private static final int IDS_PER_REMOVAL = 64;

    private long removalsLeft = MIN_REMOVALS;

    @Override
    public void removeLong(long id) {
        super.removeLong(id);
        if (--removalsLeft == 0) {
            compact();
        }
    }

    private void compact() {
        Roaring64Bitmap ids = new Roaring64Bitmap();
        ids.or(this);
        clear();
        or(ids);
        removalsLeft = Math.max(MIN_REMOVALS, getLongCardinality() / IDS_PER_REMOVAL);
    }
}
