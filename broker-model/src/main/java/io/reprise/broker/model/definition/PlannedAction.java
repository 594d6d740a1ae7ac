package io.reprise.broker.model.definition;

import java.util.Locale;

/** The action that an import takes on one object. */
public enum PlannedAction {
    CREATE,
    CHANGE,
    DELETE,
    /** The object already matches the document. */
    UNCHANGED,
    /** The object differs from the document, and is left unchanged. */
    KEEP,
    /** The object differs from the document, which prevents the import. */
    CONFLICT;

    /** Returns the value used in API responses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
