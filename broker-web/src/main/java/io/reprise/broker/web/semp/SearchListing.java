package io.reprise.broker.web.semp;

import java.util.List;

/**
 * A listing that may have to examine many objects for each row, and stops at a time limit. Its rows are not counted, and a page
 * continues from its last {@link Listing.Batch#lastName}, so it may be short or empty.
 */
public interface SearchListing extends Listing {

    SearchTime time();

    /** Returns why the batches read so far may lack what the user is looking for. */
    default List<String> warnings() {
        return List.of();
    }

    @Override
    default int total() {
        throw new UnsupportedOperationException("A search does not count its matches");
    }
}
