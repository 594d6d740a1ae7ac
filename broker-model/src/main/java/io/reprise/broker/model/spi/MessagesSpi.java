package io.reprise.broker.model.spi;

import io.reprise.broker.model.management.ActionCounts;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageMatches;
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
    List<DeadLetterGroup> deadLetterGroups();

    @Override
    Map<Long, Long> deadLetterTwins();

    @Override
    RetryResult retryGroup(String groupId);

    @Override
    long editAndRetry(long msgId, String text);

    @Override
    ActionOutcome act(long msgId, MessageAction action, Duration wait);

    @Override
    ActionCounts actOnAll(String selector, MessageAction action, Duration wait);
}
