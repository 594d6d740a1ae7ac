package io.reprise.broker.model.replay;

import io.reprise.broker.model.search.SearchProgress;
import java.util.List;

/** One page of the messages that a search of the replay log found, in the order of the search. */
public record LoggedMatches(List<LoggedMessage> messages, SearchProgress progress) {}
