package io.reprise.broker.engine.commit;

import java.util.function.BiPredicate;

/** An operation that delegates its decision to a function, and needs no clean-up when it is rejected. */
final class FunctionOperation extends Operation {
    private final int entryBytes;
    private final BiPredicate<Operation, Draft> decision;

    FunctionOperation(int entryBytes, BiPredicate<Operation, Draft> decision, long timeoutMillis) {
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
