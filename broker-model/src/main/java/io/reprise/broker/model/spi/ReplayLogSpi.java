package io.reprise.broker.model.spi;

import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.LoggedMatches;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.search.MessageSearch;
import java.time.Instant;
import java.util.List;

/** {@link ReplayLog} without default methods. The product implements this interface instead. */
public interface ReplayLogSpi extends ReplayLog {
    @Override
    long count(Instant from, Instant to);

    @Override
    LoggedMatches search(MessageSearch search, boolean descending);

    @Override
    boolean isWithdrawn(long msgId);

    @Override
    long countBefore(ReplicationGroupMsgId id);

    @Override
    List<String> restorePointsNeeding(long throughMsgId);
}
