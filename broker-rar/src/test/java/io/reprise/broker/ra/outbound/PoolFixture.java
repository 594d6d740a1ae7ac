package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.adapter.RepriseResourceAdapter;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestTransactions;
import java.time.InstantSource;
import javax.security.auth.Subject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A managed connection factory whose adapter has started, on an in-memory broker. */
abstract class PoolFixture {
    @RegisterExtension
    final ObservedBroker broker = new ObservedBroker();

    final Subject subject = new Subject();
    final RepriseManagedConnectionFactory factory = new RepriseManagedConnectionFactory();

    @BeforeEach
    void startAdapter() {
        ManualAdapterExecutor works = new ManualAdapterExecutor(broker);
        EngineAccess engine = new EngineAccess(works, () -> broker::spi);
        engine.open();
        works.runAll();
        factory.setResourceAdapter(new RepriseResourceAdapter() {
            @Override
            public AdapterEnvironment environment() {
                return new AdapterEnvironment(engine, works, TestTransactions.server(), InstantSource.system());
            }
        });
    }
}
