package io.reprise.broker.engine.change;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A versioned change or deletion applies only to the version that the caller read. The management API exposes these
 * versions as {@code ETag}s.
 */
class LostUpdateTest {
    private static final int THREADS = 6;
    private static final int STEPS = 120;

    private final TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource
    void versionOfADeletedObjectDoesNotMatchTheRecreatedObject(VersionedKind kind) {
        kind.create(broker.administration);
        long readVersion = kind.version(broker.administration).orElseThrow();
        kind.delete(broker.administration, readVersion);
        kind.create(broker.administration);
        long currentVersion = kind.version(broker.administration).orElseThrow();

        assertThatThrownBy(() -> kind.change(broker.administration, 7, readVersion))
                .satisfies(e -> assertThat(((BrokerException) e).code()).isEqualTo(ErrorCode.VERSION_CONFLICT));
        assertThatThrownBy(() -> kind.delete(broker.administration, readVersion))
                .satisfies(e -> assertThat(((BrokerException) e).code()).isEqualTo(ErrorCode.VERSION_CONFLICT));

        assertThat(kind.version(broker.administration)).contains(currentVersion);
    }

    @ParameterizedTest
    @EnumSource
    void onlyOneConcurrentUpdateOfAVersionSucceeds(VersionedKind kind) throws Exception {
        long seed = Seeds.seed();
        Set<Long> updatedVersions = ConcurrentHashMap.newKeySet();
        Queue<Long> updatedTwice = new ConcurrentLinkedQueue<>();
        AtomicInteger refused = new AtomicInteger();
        List<Future<Boolean>> administrators = new ArrayList<>();
        CyclicBarrier barrier = new CyclicBarrier(THREADS);
        for (int thread = 0; thread < THREADS; thread++) {
            Random random = new Random(seed + thread);
            administrators.add(broker.inBackground(() -> {
                for (int step = 0; step < STEPS; step++) {
                    barrier.await(SOON_SECONDS, TimeUnit.SECONDS);
                    Optional<Long> readVersion = kind.version(broker.administration);
                    barrier.await(SOON_SECONDS, TimeUnit.SECONDS);
                    if (!tryUpdate(kind, readVersion, random)) {
                        refused.incrementAndGet();
                    } else if (readVersion.isPresent() && !updatedVersions.add(readVersion.get())) {
                        updatedTwice.add(readVersion.get());
                    }
                }
                return true;
            }));
        }
        for (Future<Boolean> administrator : administrators) {
            administrator.get(60, TimeUnit.SECONDS);
        }

        assertThat(updatedTwice).as("versions changed twice; seed %s", seed).isEmpty();
        assertThat(updatedVersions).as("seed %s", seed).hasSizeGreaterThan(STEPS / 3);
        assertThat(refused).as("seed %s", seed).hasValueGreaterThan(STEPS);
    }

    /** Creates the object if it was absent, and otherwise changes or deletes it. Returns whether the call succeeded. */
    private boolean tryUpdate(VersionedKind kind, Optional<Long> readVersion, Random random) {
        try {
            if (readVersion.isEmpty()) {
                kind.create(broker.administration);
            } else if (random.nextInt(4) == 0) {
                kind.delete(broker.administration, readVersion.get());
            } else {
                kind.change(broker.administration, 1 + random.nextInt(100), readVersion.get());
            }
            return true;
        } catch (BrokerException refusal) {
            assertThat(refusal.code()).isIn(ErrorCode.VERSION_CONFLICT, ErrorCode.NOT_FOUND, ErrorCode.ALREADY_EXISTS);
            return false;
        }
    }

    @Test
    void concurrentChangesEachReturnTheirOwnResult() throws Exception {
        broker.createQueue("q", "q");
        Queue<Long> mismatches = new ConcurrentLinkedQueue<>();
        List<Future<Boolean>> administrators = new ArrayList<>();
        CyclicBarrier barrier = new CyclicBarrier(THREADS);
        for (int thread = 0; thread < THREADS; thread++) {
            long baseValue = 1_000L * (thread + 1);
            administrators.add(broker.inBackground(() -> {
                for (int step = 0; step < STEPS; step++) {
                    barrier.await(SOON_SECONDS, TimeUnit.SECONDS);
                    long value = baseValue + step;
                    EndpointView answer = broker.administration.changeEndpoint(
                            EndpointKind.QUEUE,
                            "q",
                            TestVpn.queue().with(EndpointAttributes.MAX_BIND_COUNT, value),
                            -1);
                    if (answer.settings().maxBindCount() != value) {
                        mismatches.add(value);
                    }
                }
                return true;
            }));
        }
        for (Future<Boolean> administrator : administrators) {
            administrator.get(60, TimeUnit.SECONDS);
        }

        assertThat(mismatches).as("changes answered with another's").isEmpty();
    }
}
