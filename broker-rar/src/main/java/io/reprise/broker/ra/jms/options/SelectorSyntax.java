package io.reprise.broker.ra.jms.options;

import io.reprise.broker.model.selector.SelectorParser;

/** Validates a selector's syntax without a running engine. Stateless. */
public final class SelectorSyntax {
    private SelectorSyntax() {}

    /** Returns a valid selector unchanged, or throws {@code INVALID_SELECTOR} with the position and the reason. */
    public static String validate(String text) {
        SelectorParser.parse(text);
        return text;
    }
}
