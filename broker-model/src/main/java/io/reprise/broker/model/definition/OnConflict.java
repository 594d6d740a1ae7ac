package io.reprise.broker.model.definition;

import java.util.Locale;

/** How an import treats an existing object whose settings differ from the document's. */
public enum OnConflict {
    /** Reports a problem, and imports nothing. */
    FAIL,
    /** Applies the document's settings. */
    REPLACE,
    /** Leaves the object unchanged. */
    KEEP,
    /** Applies the settings that the document names, and keeps the others. */
    MERGE;

    /** Returns the value used in request parameters and settings. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
