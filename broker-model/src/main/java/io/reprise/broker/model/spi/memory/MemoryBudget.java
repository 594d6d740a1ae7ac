package io.reprise.broker.model.spi.memory;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The memory that the buffers of all protocols and VPNs of one broker may hold together. When it is exceeded, caches
 * shrink first. Then the slowest client loses its direct messages and, if that is not enough, its subscription or
 * connection. Ending a client in this way is called <em>shedding</em> it. Thread-safe.
 */
public final class MemoryBudget {
    public static final String SETTING = "reprise.engine.memoryBudget";

    private static final System.Logger LOG = SafeLogger.of(MemoryBudget.class);
    private static final String REASON = "too slow while " + SETTING + " is used up";
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Stalled readers are shed first, so that a publisher's long transaction is not aborted because of them. */
    private static final Comparator<Candidate> SLOWEST_FIRST = Comparator.comparing(Candidate::stalledReader)
            .thenComparingDouble(Candidate::slowness)
            .reversed();

    private final boolean configured;
    private final LongSupplier nanoTime;
    private final AtomicLong limitBytes;
    private final AtomicLongArray usedBytes = new AtomicLongArray(MemoryUse.values().length);
    private final AtomicLongArray shedClients = new AtomicLongArray(MemoryUse.values().length);
    private final LongAdder shedMessages = new LongAdder();
    private final Map<MemoryUse, ReaderGate> gates = new EnumMap<>(MemoryUse.class);
    private final Set<MemoryAccount> clientAccounts = ConcurrentHashMap.newKeySet();
    private final Set<MemoryAccount> cacheAccounts = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean shedding = new AtomicBoolean();
    private volatile long nextLogNanos;

    private record Candidate(MemoryAccount account, boolean stalledReader, double slowness) {
        static Candidate of(MemoryAccount account) {
            boolean stalledReader = account.use() != MemoryUse.INBOUND
                    && account.heldBytes() >= MemoryAccount.PROGRESS_BYTES
                    && account.behindNanos() >= account.use().stallNanos();
            return new Candidate(account, stalledReader, account.slowness());
        }
    }

    /** A limit of 0 means a quarter of the heap. The executor runs tasks on a broker thread after a short delay. */
    public MemoryBudget(long configuredBytes, Executor delayedExecutor) {
        this(configuredBytes, System::nanoTime, delayedExecutor);
    }

    MemoryBudget(long configuredBytes, LongSupplier nanoTime, Executor delayedExecutor) {
        this.configured = configuredBytes > 0;
        this.limitBytes = new AtomicLong(
                configured ? configuredBytes : Runtime.getRuntime().maxMemory() / 4);
        this.nanoTime = nanoTime;
        this.nextLogNanos = nanoTime.getAsLong();
        for (MemoryUse use : MemoryUse.values()) {
            gates.put(use, new ReaderGate(this, use, delayedExecutor));
        }
    }

    public static MemoryBudget of(BrokerSpi broker) {
        return broker.shared(MemoryBudget.class, () -> {
            throw new IllegalStateException("The broker has no memory budget");
        });
    }

    /** Opens an account, which the holder must close. */
    public MemoryAccount open(MemoryUse use, MemoryHolder holder) {
        MemoryAccount account = new MemoryAccount(this, use, holder);
        accounts(use).add(account);
        return account;
    }

    /** Opens an account for a client with no messages to drop. Any delay counts as the client's fault, and {@code shed} disconnects it. */
    public MemoryAccount open(MemoryUse use, Consumer<String> shed) {
        return open(use, new Shedder(shed));
    }

    private Set<MemoryAccount> accounts(MemoryUse use) {
        return use == MemoryUse.CACHE ? cacheAccounts : clientAccounts;
    }

    /** Opens an account for {@link MemoryUse#QUEUED} work. It needs no closing once it is empty. */
    public MemoryAccount openQueued() {
        return new MemoryAccount(this, MemoryUse.QUEUED, new Shedder(reason -> {}));
    }

    /** Raises the limit to at least twice a buffer size that another setting allows, so that it fits. A configured limit is not raised. */
    public void allowFor(long bufferBytes) {
        if (!configured) {
            limitBytes.accumulateAndGet(2 * bufferBytes, Math::max);
        }
    }

    public long limitBytes() {
        return limitBytes.get();
    }

    public long usedBytes(MemoryUse use) {
        return usedBytes.get(use.ordinal());
    }

    public long usedBytes() {
        long total = 0;
        for (int i = 0; i < usedBytes.length(); i++) {
            total += usedBytes.get(i);
        }
        return total;
    }

    /** Returns whether queued work holds half of the budget. Its producers should then wait. */
    public boolean isQueueShareUsed() {
        return usedBytes(MemoryUse.QUEUED) > limitBytes() / 2;
    }

    /** Returns the number of direct messages dropped for lack of memory, counted once per subscriber. */
    public long shedMessages() {
        return shedMessages.sum();
    }

    /** Returns the number of subscriptions, connections and consumers ended for lack of memory. */
    public long shedClients(MemoryUse use) {
        return shedClients.get(use.ordinal());
    }

    /** Frees memory if the budget is exceeded. The caller must hold no lock, because any holder may be called. */
    public void relieve() {
        if (usedBytes() > limitBytes() && shedding.compareAndSet(false, true)) {
            try {
                shrinkCaches();
                shedClients();
            } finally {
                shedding.set(false);
            }
        }
    }

    private long cacheShareBytes() {
        return limitBytes() / 4;
    }

    void shrinkCaches() {
        if (usedBytes(MemoryUse.CACHE) <= cacheShareBytes() || usedBytes() <= limitBytes()) {
            return;
        }
        PriorityQueue<Map.Entry<MemoryAccount, Long>> caches = new PriorityQueue<>(
                Map.Entry.<MemoryAccount, Long>comparingByValue().reversed());
        cacheAccounts.forEach(cache -> caches.add(Map.entry(cache, cache.heldBytes())));
        while (!caches.isEmpty() && usedBytes(MemoryUse.CACHE) > cacheShareBytes() && usedBytes() > lowWaterBytes()) {
            caches.remove().getKey().shed(REASON);
        }
    }

    /** Shedding frees an eighth more than it must, so that it does not run for every message. */
    private long lowWaterBytes() {
        return limitBytes() / 8 * 7;
    }

    /** Sheds clients if they exceed the budget minus queued work and caches (up to their share). They may always use five eighths. */
    private void shedClients() {
        long otherBytes = Math.min(usedBytes(MemoryUse.CACHE), cacheShareBytes()) + usedBytes(MemoryUse.QUEUED);
        long allowedBytes = Math.max(limitBytes() - otherBytes, limitBytes() / 8 * 5);
        if (clientBytes() > allowedBytes) {
            shed(account -> true, this::clientBytes, allowedBytes / 8 * 7);
        }
    }

    private long clientBytes() {
        return usedBytes() - usedBytes(MemoryUse.CACHE) - usedBytes(MemoryUse.QUEUED);
    }

    void shedStalled(MemoryUse use, long stalledNanos, long targetBytes) {
        shed(
                account -> account.use() == use && account.behindNanos() >= stalledNanos,
                () -> usedBytes(use),
                targetBytes);
    }

    private void shed(Predicate<MemoryAccount> eligible, LongSupplier heldBytes, long targetBytes) {
        Queue<Candidate> candidates = new PriorityQueue<>(SLOWEST_FIRST);
        clientAccounts.stream()
                .filter(account -> account.heldBytes() > 0 && eligible.test(account))
                .forEach(account -> candidates.add(Candidate.of(account)));
        while (heldBytes.getAsLong() > targetBytes && !candidates.isEmpty()) {
            warn();
            MemoryAccount slowest = candidates.remove().account();
            int dropped = slowest.dropDirect();
            shedMessages.add(dropped);
            if (slowest.heldBytes() > 0 && dropped > 0) {
                candidates.add(Candidate.of(slowest));
            } else if (slowest.heldBytes() > 0) {
                slowest.shed(REASON);
            }
        }
    }

    private void warn() {
        long now = nanoTime();
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_INTERVAL_NANOS;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Shedding slow clients: buffers hold " + usedBytes() + " bytes, and " + SETTING + " allows "
                            + limitBytes() + ". See docs/sizing.md");
        }
    }

    void charge(MemoryUse use, long bytes) {
        usedBytes.addAndGet(use.ordinal(), bytes);
    }

    void countShedClient(MemoryUse use) {
        shedClients.incrementAndGet(use.ordinal());
    }

    void forget(MemoryAccount account) {
        accounts(account.use()).remove(account);
    }

    ReaderGate gate(MemoryUse use) {
        return Objects.requireNonNull(gates.get(use));
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    private record Shedder(Consumer<String> action) implements MemoryHolder {
        @Override
        public int dropDirect() {
            return 0;
        }

        @Override
        public boolean isClientAtFault() {
            return true;
        }

        @Override
        public void shed(String reason) {
            action.accept(reason);
        }
    }
}
