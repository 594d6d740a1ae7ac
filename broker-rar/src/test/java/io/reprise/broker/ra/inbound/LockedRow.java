package io.reprise.broker.ra.inbound;

import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;

/** A list that behaves like a database row: a transaction locks it with its first change, until it commits or rolls back. */
final class LockedRow implements Synchronization {
    final List<Integer> committed = new CopyOnWriteArrayList<>();

    private final ReentrantLock lock = new ReentrantLock(true);
    private final List<Integer> uncommitted = new ArrayList<>();

    void append(int number) {
        if (!lock.isHeldByCurrentThread()) {
            try {
                TestTransactions.manager().getTransaction().registerSynchronization(this);
            } catch (RollbackException | SystemException e) {
                throw new IllegalStateException(e);
            }
            lock.lock();
        }
        uncommitted.add(number);
    }

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
        if (status == Status.STATUS_COMMITTED) {
            committed.addAll(uncommitted);
        }
        uncommitted.clear();
        lock.unlock();
    }
}
