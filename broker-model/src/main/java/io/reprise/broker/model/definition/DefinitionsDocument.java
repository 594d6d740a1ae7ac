package io.reprise.broker.model.definition;

import java.util.List;

/** A parsed document, which can be imported only without problems. {@code readable} omits invalid entries. */
public record DefinitionsDocument(Definitions readable, List<DefinitionProblem> problems, NamedSettings named) {
    /** A document that names every setting of its objects. */
    public DefinitionsDocument(Definitions readable, List<DefinitionProblem> problems) {
        this(readable, problems, NamedSettings.ALL);
    }
}
