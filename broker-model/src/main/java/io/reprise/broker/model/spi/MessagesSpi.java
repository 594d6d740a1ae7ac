package io.reprise.broker.model.spi;

import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.search.MessageSearch;
import java.util.Optional;

/** {@link EndpointMessages} without default methods. The product implements this interface instead. */
public interface MessagesSpi extends EndpointMessages {
    @Override
    Optional<Message> content(long msgId);

    @Override
    MessageMatches search(MessageSearch search);
}
