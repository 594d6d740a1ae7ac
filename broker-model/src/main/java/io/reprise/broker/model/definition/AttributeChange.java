package io.reprise.broker.model.definition;

/**
 * An attribute whose current value differs from the document's.
 *
 * @param name the attribute's name in the management API
 * @param from the current JSON value: Boolean, Long or String
 * @param to the value in the document
 */
public record AttributeChange(String name, Object from, Object to) {}
