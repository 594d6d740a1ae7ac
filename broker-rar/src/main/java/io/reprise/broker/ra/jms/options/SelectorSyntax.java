package io.reprise.broker.ra.jms.options;

import io.reprise.broker.model.selector.SelectorParser;

/** Validates a selector before there is an engine to ask. Stateless. */
public final class SelectorSyntax {
    private SelectorSyntax() {}

    /**
     * Returns the text if it is a selector.
     *
     * @throws BrokerException {@code INVALID_SELECTOR} with the position and the reason
     */
    public static String checked(String text) {
        SelectorParser.parse(text);
        return text;
    }
}
