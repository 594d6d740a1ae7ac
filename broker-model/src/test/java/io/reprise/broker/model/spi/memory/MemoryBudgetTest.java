package io.reprise.broker.model.spi.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final long MIB = 1 << 20;

    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private long nanos;
    private final MemoryBudget budget = new MemoryBudget(16 * MIB, () -> nanos, timers::add);

    private final class Client implements MemoryHolder {
        final String name;
        final MemoryAccount account;
        long directBytes;
        boolean atFault = true;

        Client(String name, MemoryUse use, long directMib, long otherMib) {
            this.name = name;
            this.account = budget.open(use, this);
            this.directBytes = directMib * MIB;
            account.add(directBytes + otherMib * MIB);
        }

        @Override
        public int dropDirect() {
            int messages = (int) (directBytes / MIB);
            if (messages > 0) {
                account.set(account.heldBytes() - directBytes);
                directBytes = 0;
                events.add("dropped from " + name);
            }
            return messages;
        }

        @Override
        public void shed(String reason) {
            account.set(account.heldBytes() / 2);
            events.add("shed " + name);
        }

        @Override
        public boolean isClientAtFault() {
            return atFault;
        }

        boolean hasRoom() {
            return account.hasRoom(() -> events.add("resumed " + name));
        }
    }

    private void advanceTime(Duration time) {
        nanos += time.toNanos();
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void theSlowestReaderLosesItsDirectMessagesAndThenItsSubscription() {
        new Client("slow", MemoryUse.LIVE, 1, 4);
        advanceTime(Duration.ofSeconds(1));
        new Client("large but healthy", MemoryUse.LIVE, 12, 0);

        budget.relieve();

        assertThat(events).containsExactly("dropped from slow", "shed slow");
        assertThat(budget.shedMessages()).isEqualTo(1);
        assertThat(budget.shedClients(MemoryUse.LIVE)).isEqualTo(1);
        assertThat(budget.usedBytes()).isEqualTo(12 * MIB);
    }

    @Test
    void aStalledReaderLosesMessagesBeforeAnOlderTransactionIsAborted() {
        new Client("transaction", MemoryUse.INBOUND, 0, 10);
        advanceTime(Duration.ofMinutes(1));
        new Client("slow", MemoryUse.LIVE, 7, 0);
        advanceTime(Duration.ofSeconds(1));

        budget.relieve();

        assertThat(events).containsExactly("dropped from slow");
    }

    @Test
    void aSharedObjectCountsAgainstTheBudgetOnce() {
        SharedBytes message = new SharedBytes(MIB);
        MemoryAccount first = new Client("a", MemoryUse.LIVE, 0, 0).account;
        MemoryAccount second = new Client("b", MemoryUse.LIVE, 0, 0).account;

        first.hold(message);
        second.hold(message);
        first.drop(message, true);
        assertThat(budget.usedBytes()).isEqualTo(MIB);

        second.close();
        second.drop(message, false);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void cachesShrinkBeforeAnyClientLosesAnything() {
        new Client("slow", MemoryUse.LIVE, 6, 0);
        new Client("cache", MemoryUse.CACHE, 0, 12);
        advanceTime(Duration.ofSeconds(1));

        budget.relieve();

        assertThat(events).containsExactly("shed cache");
        assertThat(budget.usedBytes(MemoryUse.CACHE)).isEqualTo(6 * MIB);
    }

    @Test
    void queuedWorkDoesNotCauseClientsToLoseMessages() {
        new Client("reader", MemoryUse.LIVE, 8, 0);
        budget.openQueued().add(100 * MIB);

        budget.relieve();

        assertThat(events).isEmpty();
    }

    @Test
    void aReaderThatMakesProgressIsNotDisconnectedForAWaitingOne() {
        Client busy = new Client("busy", MemoryUse.OUTBOUND, 0, 10);
        assertThat(new Client("next", MemoryUse.OUTBOUND, 0, 0).hasRoom()).isFalse();

        for (int i = 0; i < 3; i++) {
            advanceTime(Duration.ofMillis(90));
            busy.account.release(MIB);
        }
        advanceTime(Duration.ofMillis(10));

        assertThat(events).containsExactly("resumed next");
    }

    @Test
    void aStalledReaderIsDisconnectedToMakeRoomForAWaitingOne() {
        new Client("stalled", MemoryUse.OUTBOUND, 0, 10);
        assertThat(new Client("next", MemoryUse.OUTBOUND, 0, 0).hasRoom()).isFalse();

        advanceTime(Duration.ofMillis(100));

        assertThat(events).containsExactly("shed stalled", "resumed next");
        assertThat(timers).isEmpty();
    }

    @Test
    void aReaderIsNotDisconnectedForTheBrokersOwnDelay() {
        new Client("behind a busy event loop", MemoryUse.OUTBOUND, 0, 6).atFault = false;
        new Client("stalled", MemoryUse.OUTBOUND, 0, 3);
        assertThat(new Client("next", MemoryUse.OUTBOUND, 0, 0).hasRoom()).isFalse();

        advanceTime(Duration.ofSeconds(2));

        assertThat(events).containsExactly("shed stalled", "resumed next");
    }

    @Test
    void noClientIsDisconnectedForAReaderThatAlreadyHoldsMuchMemory() {
        assertThat(new Client("greedy", MemoryUse.UNSETTLED, 0, 10).hasRoom()).isFalse();

        advanceTime(Duration.ofMinutes(5));

        assertThat(events).isEmpty();
    }

    @Test
    void defaultLimitGrowsToFitOtherSettingsButAConfiguredOneDoesNot() {
        MemoryBudget derived = new MemoryBudget(0, task -> {});
        long heapBytes = Runtime.getRuntime().maxMemory();
        assertThat(derived.limitBytes()).isEqualTo(heapBytes / 4);

        derived.allowFor(heapBytes / 4);
        budget.allowFor(heapBytes);

        assertThat(derived.limitBytes()).isEqualTo(heapBytes / 4 * 2);
        assertThat(budget.limitBytes()).isEqualTo(16 * MIB);
    }
}
