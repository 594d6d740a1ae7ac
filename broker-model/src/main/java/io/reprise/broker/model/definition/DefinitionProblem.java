package io.reprise.broker.model.definition;

import io.reprise.broker.model.error.ErrorCode;

/** A reason why a document cannot be imported. The text names the VPN and the object. */
public record DefinitionProblem(ErrorCode code, String text) {}
