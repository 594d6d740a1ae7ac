package io.reprise.broker.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;

/** Narayana ignores a marker interface that it does not know, and the tests of other orders would then pass without testing them. */
class PositionTest {
    @Test
    void narayanaCallsEachResourceAtItsPositionInBothPhases() throws Exception {
        List<Position> prepared = new ArrayList<>();
        List<Position> committed = new ArrayList<>();
        TransactionManager manager = TestTransactions.manager();
        manager.begin();
        for (Position position : List.of(Position.END, Position.AS_ENLISTED, Position.START)) {
            manager.getTransaction().enlistResource(position.of(new ForeignResource() {
                @Override
                public int prepare(Xid xid) {
                    prepared.add(position);
                    return XA_OK;
                }

                @Override
                public void commit(Xid xid, boolean onePhase) {
                    committed.add(position);
                }
            }));
        }

        manager.commit();

        assertThat(prepared).containsExactly(Position.START, Position.AS_ENLISTED, Position.END);
        assertThat(committed).isEqualTo(prepared);
    }
}
