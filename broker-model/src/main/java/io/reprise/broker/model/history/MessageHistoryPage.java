package io.reprise.broker.model.history;

import java.util.List;

/**
 * The answer to a {@link MessageHistoryQuery}.
 *
 * @param histories the most recently published message first
 * @param resumeAt the value for {@link MessageHistoryQuery#resumingAt}; 0 if this is the last page
 * @param timedOut whether the time limit ended the page, which may then be short or empty
 */
public record MessageHistoryPage(List<MessageHistory> histories, long resumeAt, boolean timedOut) {

    public MessageHistoryPage {
        histories = List.copyOf(histories);
    }
}
