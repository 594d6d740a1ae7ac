package io.reprise.broker.engine.commit;

import java.util.function.BiPredicate;

/** An operation whose decision is a function, and which needs no clean-up when it is refused. */
final class DecidedOperation extends Operation {
    private final int entryBytes;
    private final BiPredicate<Operation, Draft> decision;

    DecidedOperation(int entryBytes, BiPredicate<Operation, Draft> decision, long timeoutMillis) {
        super(timeoutMillis);
        this.entryBytes = entryBytes;
        this.decision = decision;
    }

    @Override
    public int entryBytes() {
        return entryBytes;
    }

    @Override
    protected boolean decide(Draft draft) {
        return decision.test(this, draft);
    }
}
