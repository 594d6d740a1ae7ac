package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.artemis.CoreFilter;
import io.reprise.broker.model.vpn.Caller;

/** Counts and removes an endpoint's messages as Artemis's management does. A filter has Artemis's syntax, and is empty for all. The calls block. */
public record QueueMessages(BrokerSpi broker, Caller caller, EndpointKind kind, String name) {
    private static final int PAGE_SIZE = 1_000;

    public long count(String filter) {
        String selector = CoreFilter.toSelector(filter);
        EndpointStatistics statistics = broker.routing().endpoints(caller).endpointStatistics(kind, name);
        if (selector.isEmpty()) {
            return statistics.totalMsgCount();
        }
        long newest = statistics.newestMsgId();
        long count = 0;
        for (long last = 0; last < newest; ) {
            MessageMatches page =
                    messages().search(new MessageSearch(selector, last, PAGE_SIZE, MessageSearch.DEFAULT_TIME_LIMIT));
            count += page.messages().size();
            last = page.progress().atEnd() ? newest : page.progress().lastMsgId();
        }
        return count;
    }

    public long remove(String filter) {
        return messages().delete(CoreFilter.toSelector(filter));
    }

    private EndpointMessages messages() {
        return broker.redelivery().messages(caller, kind, name);
    }
}
