package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.CopyOperation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ActionCounts;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageSelection;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.RetryResult;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists and manages an endpoint's messages. An instance stays valid when the VPN is reopened. Stateless and thread-safe. */
public record EngineMessages(CallScope scope, EndpointKind kind, String name) implements EndpointMessages {
    private static final int PAGE_SIZE = 1_000;

    @Override
    public List<MessageView> after(long msgId, int limit) {
        return withListing(listing -> listing.after(msgId, limit));
    }

    @Override
    public Optional<MessageView> message(long msgId) {
        return withListing(listing -> listing.after(msgId - 1, 1).stream()
                .filter(message -> message.msgId() == msgId)
                .findFirst());
    }

    @Override
    public Optional<Message> content(long msgId) {
        return withListing(listing -> listing.content(msgId));
    }

    @Override
    public MessageMatches search(MessageSearch search) {
        return find(DeadLetterFilter.NONE, search, false);
    }

    @Override
    public MessageMatches find(DeadLetterFilter filter, MessageSearch search, boolean newestFirst) {
        long deadlineMillis = deadlineAfter(search.timeLimit());
        return withGroups(groups -> groups.ids(filter, newestFirst, deadlineMillis)
                .map(ids -> groups.listing().search(ids, until(deadlineMillis, search)))
                .orElseGet(() -> new MessageMatches(List.of(), new SearchProgress(search.fromMsgId(), false, true))));
    }

    private long deadlineAfter(Duration timeLimit) {
        return scope.core().clock().millis() + timeLimit.toMillis();
    }

    private MessageSearch until(long deadlineMillis, MessageSearch search) {
        Duration left = Duration.ofMillis(deadlineMillis - scope.core().clock().millis());
        return new MessageSearch(search.selector(), search.fromMsgId(), search.limit(), left);
    }

    @Override
    public long countMatching(DeadLetterFilter filter) {
        return withGroups(groups -> groups.count(filter));
    }

    @Override
    public long count() {
        return withListing(MessageListing::count);
    }

    @Override
    public RetryResult retry(String selector) {
        return retrySelected(new MessageSelection(selector, "", Long.MAX_VALUE));
    }

    @Override
    public RetryResult retrySelected(MessageSelection selection) {
        Selector compiled = compile(selection.selector());
        requireAdministrator();
        return withActions(rangeOf(selection), actions -> actions.retry(compiled));
    }

    @Override
    public ActionCounts actOnSelected(MessageSelection selection, MessageAction action, Duration wait) {
        Selector compiled = compile(selection.selector());
        return withSingleActions(action, rangeOf(selection), actions -> actions.actOnAll(compiled, action, wait));
    }

    private ActionRange rangeOf(MessageSelection selection) {
        DeadLetterFilter filter = selection.deadLetters();
        if (filter.equals(DeadLetterFilter.NONE)) {
            return new ActionRange(null, selection.throughMsgId());
        }
        DeadLetterFilter group =
                filter.groupId().isEmpty() ? filter : filter.withGroupId(requireGroupId(filter.groupId()));
        return withGroups(groups -> new ActionRange(
                groups.ids(group, false, DeadLetterIndex.NO_DEADLINE).orElseThrow(), selection.throughMsgId()));
    }

    @Override
    public void retryOne(long msgId) {
        asAdministrator(actions -> actions.retryOne(msgId));
    }

    @Override
    public long editAndRetry(long msgId, String text) {
        long origin = scope.epoch().originBits();
        return asAdministrator(actions -> actions.editAndRetry(msgId, text, origin));
    }

    @Override
    public DeadLetterCounts countDeadLetters(DeadLetterFilter filter, Duration timeLimit) {
        return withGroups(groups -> timeLimit.isZero() && !filter.groupId().isEmpty()
                ? groups.largestSoFar(filter)
                : groups.largest(filter, deadlineAfter(timeLimit)));
    }

    @Override
    public Map<Long, Long> twinsOf(List<Long> msgIds) {
        return withGroups(groups -> groups.twins().of(msgIds));
    }

    @Override
    public RetryResult retryGroup(String groupId) {
        return retrySelected(new MessageSelection("", requireGroupId(groupId), Long.MAX_VALUE));
    }

    private static String requireGroupId(String groupId) {
        if (!groupId.matches("\\p{XDigit}{12}")) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "groupId", "'" + groupId + "'", "the id of a group of dead letters");
        }
        return groupId.toLowerCase(Locale.ROOT);
    }

    @Override
    public ActionOutcome act(long msgId, MessageAction action, Duration wait) {
        return withSingleActions(action, ActionRange.ALL, actions -> actions.act(msgId, action, wait));
    }

    @Override
    public ActionCounts actOnAll(String selector, MessageAction action, Duration wait) {
        return actOnSelected(new MessageSelection(selector, "", Long.MAX_VALUE), action, wait);
    }

    private <T> T withSingleActions(MessageAction action, ActionRange range, Function<SingleMessageActions, T> work) {
        if (!(action instanceof MessageAction.Delete)) {
            requireAdministrator();
        }
        VpnEpoch epoch = scope.epoch();
        EndpointDispatch dispatch = epoch.core().dispatchOf(scope.require(kind, name, Permission.CONSUME));
        epoch.core().awaitLoaded(dispatch.config().id());
        return translatingReadFailures(
                () -> work.apply(new SingleMessageActions(epoch.core(), dispatch, epoch.background(), range)));
    }

    @Override
    public long delete(String selector) {
        Selector compiled = compile(selector);
        return withActions(actions -> actions.purge(compiled));
    }

    @Override
    public void deleteOne(long msgId) {
        withActions(actions -> actions.deleteOne(msgId));
    }

    @Override
    public long deadLetter(String selector) {
        Selector compiled = compile(selector);
        return asAdministrator(actions -> actions.deadLetter(compiled));
    }

    @Override
    public long copyFrom(String queue, ReplicationGroupMsgId id) {
        scope.access().requireAdministrator("copying a message");
        VpnEpoch epoch = scope.epoch();
        if (id.origin() != epoch.originBits()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "message '" + id.format() + "'",
                    "from another VPN, or from before a restore",
                    "messages of VPN '" + scope.caller().vpnName() + "'");
        }
        VpnCore core = epoch.core();
        EndpointConfig target = core.endpoint(kind, name);
        EndpointConfig source = core.endpoint(EndpointKind.QUEUE, queue);
        return translatingReadFailures(() -> {
            MessageSlot slot = findByRootId(core, source, id);
            CommitOutcome.Stored stored = core.offer(new CopyOperation(core, slot, source.id(), target.id()))
                    .await()
                    .orThrow();
            return stored.firstMsgId();
        });
    }

    /** Finds a message by its original id, which users see even after the message has been moved. */
    private static MessageSlot findByRootId(VpnCore core, EndpointConfig source, ReplicationGroupMsgId id) {
        long from = id.msgId() - 1;
        while (true) {
            long after = from;
            List<Long> ids = core.callOnCommitter(state -> MessagePages.after(state, source.id(), after, PAGE_SIZE));
            for (long msgId : ids) {
                MessageSlot slot = core.reader().slot(msgId);
                if (slot != null && slot.rootMsgId() == id.msgId()) {
                    return slot;
                }
            }
            if (ids.size() < PAGE_SIZE) {
                throw new BrokerException(
                        ErrorCode.NOT_FOUND, "message '" + id.format() + "' is not on " + source.label());
            }
            from = ids.get(ids.size() - 1);
        }
    }

    @Override
    public long releaseDelayed() {
        return asAdministrator(MessageActions::releaseDelayed);
    }

    @Override
    public void releaseOne(long msgId) {
        asAdministrator(actions -> actions.releaseOne(msgId));
    }

    private static @Nullable Selector compile(String selector) {
        return selector.isBlank() ? null : Selector.compile(selector);
    }

    private <T> T withListing(Function<MessageListing, T> work) {
        VpnEpoch epoch = scope.epoch();
        EndpointConfig endpoint = scope.require(kind, name, Permission.READ_ONLY);
        EndpointDispatch dispatch = epoch.core().dispatchOf(endpoint);
        return translatingReadFailures(() -> work.apply(new MessageListing(
                epoch.core(), epoch.originBits(), endpoint, dispatch, scope.readableTopics(endpoint))));
    }

    private <T> T withGroups(Function<DeadLetterGroups, T> work) {
        return withListing(listing -> work.apply(new DeadLetterGroups(
                listing,
                scope.epoch()
                        .state(DeadLetterIndexes.class)
                        .of(listing.endpoint().id()))));
    }

    private <T> T withActions(Function<MessageActions, T> work) {
        return withActions(ActionRange.ALL, work);
    }

    private <T> T withActions(ActionRange range, Function<MessageActions, T> work) {
        VpnCore core = scope.core();
        EndpointConfig endpoint = scope.require(kind, name, Permission.CONSUME);
        EndpointDispatch dispatch = core.dispatchOf(endpoint);
        core.awaitLoaded(endpoint.id());
        core.awaitSends();
        return translatingReadFailures(() -> work.apply(new MessageActions(core, endpoint, dispatch, range)));
    }

    private <T> T asAdministrator(Function<MessageActions, T> work) {
        requireAdministrator();
        return withActions(work);
    }

    private void requireAdministrator() {
        scope.access().requireAdministrator("moving or releasing messages of " + EndpointConfig.label(kind, name));
    }

    private <T> T translatingReadFailures(Supplier<T> work) {
        try {
            return work.get();
        } catch (StoreUnavailableException e) {
            throw e.readFailure("messages of " + EndpointConfig.label(kind, name));
        }
    }
}
