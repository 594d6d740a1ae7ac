package io.reprise.broker.model.spi;

import io.reprise.broker.model.management.ActionCounts;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageSelection;
import io.reprise.broker.model.management.RetryResult;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.search.MessageSearch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@link EndpointMessages} without default methods. The product implements this interface instead. */
public interface MessagesSpi extends EndpointMessages {
    @Override
    Optional<Message> content(long msgId);

    @Override
    MessageMatches search(MessageSearch search);

    @Override
    RetryResult retryGroup(String groupId);

    @Override
    long editAndRetry(long msgId, String text);

    @Override
    ActionOutcome act(long msgId, MessageAction action, Duration wait);

    @Override
    ActionCounts actOnAll(String selector, MessageAction action, Duration wait);

    @Override
    DeadLetterCounts countDeadLetters(DeadLetterFilter filter, Duration timeLimit);

    @Override
    long countMatching(DeadLetterFilter filter);

    @Override
    MessageMatches find(DeadLetterFilter filter, MessageSearch search, boolean newestFirst);

    @Override
    Map<Long, Long> twinsOf(List<Long> msgIds);

    @Override
    RetryResult retrySelected(MessageSelection selection);

    @Override
    ActionCounts actOnSelected(MessageSelection selection, MessageAction action, Duration wait);
}
