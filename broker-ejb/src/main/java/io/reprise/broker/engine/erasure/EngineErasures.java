package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.erasure.Erasures;
import java.util.List;
import java.util.Optional;

/** An administrator's access to erasure jobs. Each call uses the VPN's current ownership epoch. Thread-safe. */
public record EngineErasures(CallScope scope) implements Erasures {
    @Override
    public ErasureView start(ErasureCriteria criteria, boolean dryRun, String requestedBy) {
        VpnEpoch epoch = scope.epoch();
        epoch.core().requireDatabase();
        try {
            return epoch.state(ErasureJobs.class).start(Criteria.of(criteria, epoch), dryRun, requestedBy);
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the messages to erase");
        }
    }

    @Override
    public Optional<ErasureView> find(String id) {
        return list().stream().filter(job -> job.id().equals(id)).findFirst();
    }

    @Override
    public List<ErasureView> list() {
        try {
            return scope.epoch().state(ErasureJobs.class).list();
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the erasure jobs");
        }
    }
}
