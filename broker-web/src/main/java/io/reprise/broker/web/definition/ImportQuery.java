package io.reprise.broker.web.definition;

import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The options of an import, from the query string. Immutable. */
record ImportQuery(
        boolean dryRun, boolean prune, boolean pruneMessages, OnConflict onConflict, Optional<String> lossLimit) {
    private static final String DRY_RUN = "dryRun";
    private static final String PRUNE = "prune";
    private static final String PRUNE_MESSAGES = "pruneMessages";
    private static final String ON_CONFLICT = "onConflict";
    private static final String LOSS_LIMIT = "lossLimit";
    private static final Set<String> PARAMETER_NAMES = Set.of(DRY_RUN, PRUNE, PRUNE_MESSAGES, ON_CONFLICT, LOSS_LIMIT);

    /** Parses the query, and adds errors to {@code problems}. */
    static ImportQuery read(MultivaluedMap<String, String> queryParameters, Problems problems) {
        QueryParameters parameters = QueryParameters.read(queryParameters, PARAMETER_NAMES, problems);
        ImportQuery query = new ImportQuery(
                parameters.flag(DRY_RUN, problems),
                parameters.flag(PRUNE, problems),
                parameters.flag(PRUNE_MESSAGES, problems),
                conflict(parameters, problems),
                Optional.ofNullable(parameters.get(LOSS_LIMIT)));
        if (query.pruneMessages && !query.prune) {
            problems.addInvalid(PRUNE_MESSAGES, "true without " + PRUNE, "with " + PRUNE + "=true");
        }
        return query;
    }

    private static OnConflict conflict(QueryParameters parameters, Problems problems) {
        String[] words =
                Arrays.stream(OnConflict.values()).map(OnConflict::word).toArray(String[]::new);
        return parameters
                .oneOf(ON_CONFLICT, problems, words)
                .map(word -> OnConflict.valueOf(word.toUpperCase(Locale.ROOT)))
                .orElse(OnConflict.FAIL);
    }

    /** {@code expected} holds the definitions that must still be current when the import is applied. */
    ImportOptions options(Optional<Definitions> expected) {
        return new ImportOptions(dryRun, prune, pruneMessages, onConflict, expected, lossLimit);
    }
}
