package io.reprise.broker.model.spi.transfer;

import io.reprise.broker.model.message.MessageText;
import java.util.Optional;

/**
 * The address and selector that a durable subscriber would give to Artemis, character by character. Its client deletes a subscription
 * that has any other text, with the messages.
 *
 * @param address empty for a subscriber in the server, where WildFly derives it from the topic
 * @param selector empty for none
 * @param translated whether Artemis's client renames the header fields in the selector. Its adapter for beans does not
 */
public record SubscriberText(String address, String selector, boolean translated) {
    /** Twice the longest selector, for the white space around it. */
    private static final int MAX_CHARACTERS = 8_000;

    /** Returns the text of a client in the server. The client id is that of a no-local subscriber, and otherwise empty. */
    public static SubscriberText ofClient(String selector, String noLocalClientId) {
        String noLocal = (selector.isEmpty() ? "" : " AND ") + "__AMQ_CID<>'" + noLocalClientId + "'";
        return new SubscriberText("", noLocalClientId.isEmpty() ? selector : selector + noLocal, true);
    }

    /** Returns the text of a bean in the server. Artemis takes an empty selector for a blank one, not for an absent one. */
    public static SubscriberText ofBean(Optional<String> selector) {
        return new SubscriberText(
                "", selector.map(text -> text.isEmpty() ? " " : text).orElse(""), false);
    }

    public boolean isStorable() {
        return address.length() + selector.length() <= MAX_CHARACTERS && MessageText.isWellFormed(address + selector);
    }
}
