package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ActivationWatchTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final AdapterEnvironment environment = new AdapterEnvironment(
            new EngineAccess(executor, () -> broker::spi), executor, TestTransactions.server(), InstantSource.system());
    private final InboundDelivery inbound = new InboundDelivery(environment, name -> {
        throw new NameNotFoundException(name);
    });
    private final List<String> scans = new ArrayList<>();
    private final ActivationWatch watch = new ActivationWatch(inbound, environment, this::scan, () -> {});

    @Test
    void deploymentsDuringAScanCauseOneMoreAfterIt() throws Exception {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination("q");
        inbound.activate(new TestContainer(TestTransactions.manager(), message -> {}), spec);

        deploy();

        assertThat(scans).containsExactly("begin", "end", "begin", "end");
    }

    private void deploy() {
        watch.restart();
        executor.elapseDelays();
        executor.runAll();
    }

    private ArtemisSnapshot scan() {
        int deployments = scans.isEmpty() ? 10 : 0;
        scans.add("begin");
        for (int i = 0; i < deployments; i++) {
            deploy();
        }
        scans.add("end");
        return new ArtemisSnapshot(Map.of(), Map.of(), List.of(), List.of(), false);
    }
}
