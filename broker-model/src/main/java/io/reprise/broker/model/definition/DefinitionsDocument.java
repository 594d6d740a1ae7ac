package io.reprise.broker.model.definition;

import java.util.List;

/**
 * A parsed definitions document and its problems. It can be imported only if it has no problems.
 *
 * @param readable the definitions without the invalid entries
 */
public record DefinitionsDocument(Definitions readable, List<DefinitionProblem> problems) {}
