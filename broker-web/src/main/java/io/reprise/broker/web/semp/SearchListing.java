package io.reprise.broker.web.semp;

/**
 * A listing that may have to examine many objects for each row, and stops at a time limit. Its rows are not counted, and a page
 * continues from its last {@link Listing.Batch#lastName}, so it may be short or empty.
 */
public interface SearchListing extends Listing {

    SearchTime time();

    @Override
    default int total() {
        throw new UnsupportedOperationException("A search does not count its matches");
    }
}
