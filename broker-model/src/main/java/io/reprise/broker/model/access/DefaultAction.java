package io.reprise.broker.model.access;

/** The action that an ACL profile applies when none of its exceptions matches. */
public enum DefaultAction {
    ALLOW("allow"),
    DISALLOW("disallow");

    private final String word;

    DefaultAction(String word) {
        this.word = word;
    }

    /** Returns the value used in the management API. */
    public String word() {
        return word;
    }
}
