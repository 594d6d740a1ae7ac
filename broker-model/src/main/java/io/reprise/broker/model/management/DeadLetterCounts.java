package io.reprise.broker.model.management;

import java.util.List;

/**
 * A queue's dead letters by cause.
 *
 * @param groups the largest groups, largest first. A last group with an empty id counts all other matching messages, if there are any
 * @param unlistedGroups the number of smaller groups, whose messages are in that last group
 * @param uncountedMessages the newest messages of the queue, whose cause has not been read yet. The counts are exact if this is 0
 */
public record DeadLetterCounts(List<DeadLetterGroup> groups, long unlistedGroups, long uncountedMessages) {}
