package io.reprise.broker.model.spi.artemis;

/**
 * Something that does not carry over from Artemis.
 *
 * @param element the part of the configuration or application, such as {@code address-setting jms.queue.#}
 * @param setting the attribute with its value; empty if the whole element is concerned
 */
public record Finding(String element, String setting, String consequence, String fix) {
    public String subject() {
        return setting.isEmpty() ? element : element + ": " + setting;
    }
}
