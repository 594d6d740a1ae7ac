package io.reprise.broker.model.management;

import io.reprise.broker.model.search.SearchProgress;
import java.util.List;

/** One page of the messages that a search of an endpoint found, in id order. */
public record MessageMatches(List<MessageView> messages, SearchProgress progress) {}
