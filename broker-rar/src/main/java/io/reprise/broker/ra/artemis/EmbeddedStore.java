package io.reprise.broker.ra.artemis;

import io.reprise.broker.ra.server.ArtemisClasses;
import io.reprise.broker.ra.server.ServerObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Works on the queues of the Artemis in this WildFly directly. A client could not take a scheduled message, would use up delivery attempts,
 * and would need a connector and a user.
 */
final class EmbeddedStore implements ArtemisStore {
    private static final Duration EXPIRY_POLL_INTERVAL = Duration.ofMillis(2);
    private static final int EXPIRY_POLLS = 2_500;

    private final ServerObject server;
    private final ServerObject storage;
    private final ArtemisClasses classes;
    private final ServerMessages messages;
    private final JournalNote note;

    EmbeddedStore(ServerObject server) {
        this.server = server;
        storage = server.call("getStorageManager");
        classes = new ArtemisClasses(server.as(Object.class).getClass().getClassLoader());
        messages = new ServerMessages(classes, storage);
        note = new JournalNote(server, classes.simpleString("reprise.drain"));
    }

    @Override
    public List<ArtemisQueue> queues() {
        return localQueues(server)
                .filter(queue -> !queue.call("isTemporary").isTrue())
                .map(EmbeddedStore::describe)
                .filter(queue ->
                        !queue.name().startsWith("$") && !queue.address().startsWith("activemq."))
                .filter(queue -> queue.durable() || !queue.subscription())
                .toList();
    }

    static Stream<ServerObject> localQueues(ServerObject server) {
        return server.call("getPostOffice").call("getAllBindings").elements().stream()
                .filter(binding -> binding.call("getType").text().equals("LOCAL_QUEUE"))
                .map(binding -> binding.call("getQueue"));
    }

    private static ArtemisQueue describe(ServerObject queue) {
        String name = queue.call("getName").text();
        String address = queue.call("getAddress").text();
        ServerObject filter = queue.call("getFilter");
        return new ArtemisQueue(
                queue.call("getID").as(Long.class),
                name,
                address,
                !name.equals(address) && queue.call("getRoutingType").text().equals("MULTICAST"),
                queue.call("isDurable").isTrue(),
                filter.value() == null ? "" : filter.call("getFilterString").text(),
                count(queue),
                queue.call("getConsumerCount").as(Integer.class));
    }

    /** After a crash, Artemis counts its paged messages in the background, and meanwhile reports none. */
    private static long count(ServerObject queue) {
        long count = queue.call("getMessageCount").as(Long.class);
        return count > 0
                ? count
                : isPaging(queue)
                        ? first(queue.call("browserIterator"), 1, id -> true).size()
                        : 0;
    }

    private static boolean isPaging(ServerObject queue) {
        ServerObject store = queue.call("getPagingStore");
        return store.value() != null && store.call("isPaging").isTrue();
    }

    @Override
    public void create(String name, String address, String filter) {
        ServerObject configuration = classes.create("api.core.QueueConfiguration", name);
        Map.of("address", address, "routing-type", name.equals(address) ? "ANYCAST" : "MULTICAST", "durable", "true")
                .forEach((key, value) -> configuration.call("set", key, value));
        configuration.call("setAutoCreateAddress", true);
        if (!filter.isEmpty()) {
            configuration.call("setFilterString", filter);
        }
        ServerObject existing = server.call("locateQueue", name);
        writing(() -> {
            if (existing.value() != null && count(existing) == 0) {
                server.call("destroyQueue", existing.call("getName").value());
            }
            server.call("createQueue", configuration.value());
        });
    }

    @Override
    public boolean takesDeadLetters(String address, String origin) {
        ServerObject settings = server.call("getAddressSettingsRepository").call("getMatch", origin);
        return address.equals(settings.call("getDeadLetterAddress").text())
                || address.equals(settings.call("getExpiryAddress").text());
    }

    @Override
    public List<ArtemisMessage> peek(String name, int max, Set<Long> skippedIds) {
        ServerObject queue = require(name);
        load(queue);
        List<ServerObject> references = first(queue.call("iterator"), max, id -> !skippedIds.contains(id));
        if (references.isEmpty()) {
            references = queue.call("getScheduledMessages").elements().stream()
                    .filter(reference -> !skippedIds.contains(idOf(reference)))
                    .limit(max)
                    .toList();
        }
        return references.stream().map(messages::read).toList();
    }

    @Override
    public boolean visitLarge(String name, long minBytes, BooleanSupplier mayGoOn, Consumer<ArtemisMessage> visitor) {
        ServerObject queue = require(name);
        ServerObject browser = queue.call("browserIterator");
        try {
            Iterator<?> waiting = browser.as(Iterator.class);
            Iterator<?> scheduled =
                    queue.call("getScheduledMessages").as(List.class).iterator();
            while (scheduled.hasNext() || waiting.hasNext()) {
                if (!mayGoOn.getAsBoolean()) {
                    return false;
                }
                ServerObject reference = new ServerObject(scheduled.hasNext() ? scheduled.next() : waiting.next());
                if (ServerMessages.mayExceed(reference, minBytes)) {
                    visitor.accept(messages.read(reference));
                }
            }
            return true;
        } catch (NoSuchElementException queueChanged) {
            return false;
        } finally {
            browser.call("close");
        }
    }

    /** Lets the queue read its next pages, and then list what it has read. */
    private static void load(ServerObject queue) {
        queue.call("forceDelivery");
        queue.call("flushExecutor");
        queue.call("flushExecutor");
    }

    static List<ServerObject> first(ServerObject iterator, int max, LongPredicate wanted) {
        List<ServerObject> found = new ArrayList<>();
        try {
            Iterator<?> references = iterator.as(Iterator.class);
            while (found.size() < max && references.hasNext()) {
                ServerObject reference = new ServerObject(references.next());
                if (wanted.test(idOf(reference))) {
                    found.add(reference);
                }
            }
            return found;
        } catch (NoSuchElementException e) {
            throw new IllegalStateException("The queue changed while it was read", e);
        } finally {
            iterator.call("close");
        }
    }

    private static long idOf(ServerObject reference) {
        return reference.call("getMessageID").as(Long.class);
    }

    @Override
    public int remove(String name, List<Long> ids) {
        ServerObject queue = server.call("locateQueue", name);
        Set<Long> missing = new LinkedHashSet<>(ids);
        if (queue.value() != null) {
            writing(() -> {
                missing.removeIf(id -> queue.call("deleteReference", id).isTrue());
                if (!missing.isEmpty()) {
                    removeUnlisted(queue, missing);
                }
                if (!missing.isEmpty()) {
                    removeExpired(queue, missing);
                }
            });
        }
        return ids.size() - missing.size();
    }

    /** A message is not listed while it becomes due, or after a restart until its page has been read. */
    private void removeUnlisted(ServerObject queue, Set<Long> missing) {
        load(queue);
        missing.removeIf(id -> queue.call("deleteReference", id).isTrue());
        if (!missing.isEmpty() && isPaging(queue)) {
            storage.call("waitOnOperations");
            List<ServerObject> paged = first(queue.call("browserIterator"), missing.size(), missing::contains);
            if (!paged.isEmpty()) {
                queue.call("deleteMatchingReferences", classes.filterOf(message -> missing.contains(idOf(message))));
                paged.forEach(reference -> missing.remove(idOf(reference)));
            }
        }
    }

    /**
     * The copies in Reprise expire too, so these would reach the expiry queue twice. Artemis can find them only by reading that whole queue.
     * It expires messages that have no consumer once per {@code message-expiry-scan-period}, so few batches come here.
     */
    private void removeExpired(ServerObject queue, Set<Long> missing) {
        String expiryAddress = server.call("getAddressSettingsRepository")
                .call("getMatch", queue.call("getAddress").text())
                .call("getExpiryAddress")
                .text();
        List<ServerObject> targets = localQueues(server)
                .filter(target -> target.call("getAddress").text().equals(expiryAddress))
                .toList();
        boolean mayBeUnderway = !targets.isEmpty() && isDelivering(queue);
        removeCopies(queue, targets, missing);
        if (mayBeUnderway && !missing.isEmpty()) {
            awaitExpiry(queue);
            removeCopies(queue, targets, missing);
        }
    }

    private void removeCopies(ServerObject queue, List<ServerObject> expiryQueues, Set<Long> missing) {
        String name = queue.call("getName").text();
        Set<Long> expired = ConcurrentHashMap.newKeySet();
        Object filter = classes.filterOf(message -> {
            if (message.call("getObjectProperty", "_AMQ_ORIG_MESSAGE_ID").value() instanceof Long id
                    && missing.contains(id)
                    && message.call("getObjectProperty", "_AMQ_ORIG_QUEUE")
                            .text()
                            .equals(name)) {
                expired.add(id);
                return true;
            }
            return false;
        });
        expiryQueues.forEach(target -> {
            load(target);
            target.call("deleteMatchingReferences", filter);
        });
        missing.removeAll(expired);
    }

    /** An expiring message is in neither queue until its move is on disk. It counts as delivering, as one in a prepared transaction does. */
    private static void awaitExpiry(ServerObject queue) {
        for (int polls = 0; polls < EXPIRY_POLLS && isDelivering(queue); polls++) {
            LockSupport.parkNanos(EXPIRY_POLL_INTERVAL.toNanos());
        }
    }

    private static boolean isDelivering(ServerObject queue) {
        return queue.call("getDeliveringCount").as(Integer.class) > 0;
    }

    @Override
    public void append(String name, List<ArtemisMessage> added, byte[] newNote) {
        ServerObject queue = require(name);
        commit(newNote, transaction -> added.forEach(message -> route(message, queue, transaction)));
    }

    /** Bypasses filters, diverts and duplicate detection, which the message passed when it was sent. */
    private void route(ArtemisMessage message, ServerObject queue, ServerObject transaction) {
        requireRoom(queue);
        ServerObject context = classes.create("core.server.impl.RoutingContextImpl", transaction.value());
        context.call("addQueue", queue.call("getAddress").value(), queue.value());
        server.call("getPostOffice")
                .call("processRoute", messages.write(message, queue).value(), context.value(), false);
    }

    /** With the policy {@code DROP}, Artemis would discard the message without a sign. */
    private void requireRoom(ServerObject queue) {
        ServerObject store = queue.call("getPagingStore");
        if (server.call("getPagingManager").call("isDiskFull").isTrue()) {
            throw new IllegalStateException("Artemis's disk has reached global-max-disk-usage");
        }
        if (store.value() != null
                && !store.call("getAddressFullMessagePolicy").text().equals("PAGE")
                && store.call("isFull").isTrue()) {
            throw new IllegalStateException("The address is full in Artemis. Raise its max-size-bytes");
        }
    }

    @Override
    public byte[] note() {
        return note.read();
    }

    @Override
    public void writeNote(byte[] newNote) {
        commit(newNote, transaction -> {});
    }

    private void commit(byte[] newNote, Consumer<ServerObject> work) {
        writing(() -> {
            ServerObject transaction = classes.create("core.transaction.impl.TransactionImpl", storage.value());
            try {
                work.accept(transaction);
                note.commit(newNote, transaction);
            } finally {
                if (transaction.call("getState").text().matches("ACTIVE|ROLLBACK_ONLY")) {
                    transaction.call("rollback");
                }
            }
        });
    }

    /** Artemis tracks a thread's writes in a thread-local context, which must not stay on a pooled thread. */
    private void writing(Runnable work) {
        storage.call("clearContext");
        try {
            work.run();
            storage.call("waitOnOperations");
        } finally {
            storage.call("clearContext");
        }
    }

    private ServerObject require(String name) {
        ServerObject queue = server.call("locateQueue", name);
        if (queue.value() == null) {
            throw new IllegalStateException("Artemis has no queue " + name);
        }
        return queue;
    }
}
