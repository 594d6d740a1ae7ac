package io.reprise.broker.engine.live;

import io.reprise.broker.engine.match.EndpointIds;
import io.reprise.broker.engine.match.SubscriptionTrie;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The filters of a {@link Tap}, and since when each applies, so that catching up brings nothing from before. Guarded by the tap's monitor. */
final class TapFilters {
    private final List<Period> periods;

    /** Built on first use. Its ids are indexes of {@link #periods}. */
    private @Nullable SubscriptionTrie matcher;

    /** A filter selects the direct messages after an order, and the guaranteed ones in a range of ids. */
    private record Period(TopicFilter filter, long afterOrder, long afterMsgId, long throughMsgId) {
        Period change(boolean wantsGuaranteed, long msgId) {
            return wantsGuaranteed
                    ? new Period(filter, afterOrder, throughMsgId < msgId ? msgId : afterMsgId, Long.MAX_VALUE)
                    : new Period(filter, afterOrder, afterMsgId, Math.min(throughMsgId, msgId));
        }
    }

    TapFilters() {
        this(List.of());
    }

    private TapFilters(List<Period> periods) {
        this.periods = periods;
    }

    /** @param guaranteed those of the filters that also select guaranteed messages */
    TapFilters change(List<TopicFilter> filters, Set<TopicFilter> guaranteed, PublishPoint now) {
        Map<TopicFilter, Period> before = periods.stream().collect(Collectors.toMap(Period::filter, period -> period));
        return new TapFilters(filters.stream()
                .map(filter -> before.getOrDefault(filter, new Period(filter, now.order(), now.msgId(), now.msgId()))
                        .change(guaranteed.contains(filter), now.msgId()))
                .toList());
    }

    boolean wantsGuaranteed(String topic, long msgId) {
        return anyMatch(topic, period -> period.afterMsgId() < msgId && msgId <= period.throughMsgId());
    }

    boolean wantsDirect(String topic, long order) {
        return anyMatch(topic, period -> period.afterOrder() < order);
    }

    private boolean anyMatch(String topic, Predicate<Period> condition) {
        EndpointIds matching = matcher().matchInclusions(topic);
        for (int i = 0; i < matching.size(); i++) {
            if (condition.test(periods.get((int) matching.get(i)))) {
                return true;
            }
        }
        return false;
    }

    private SubscriptionTrie matcher() {
        if (matcher == null) {
            SubscriptionTrie all = SubscriptionTrie.EMPTY;
            for (int i = 0; i < periods.size(); i++) {
                all = all.with(i, periods.get(i).filter());
            }
            matcher = all;
        }
        return matcher;
    }
}
