package io.reprise.broker.engine.vpn;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.model.definition.EndpointDefinition;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.VpnName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs imports concurrently with other imports and with single changes. Each import is applied completely or rejected,
 * and none overwrites a change that it has not seen.
 */
class DefinitionsRaceTest {
    private static final int ROUNDS = 60;

    private final TestVpn broker = TestVpn.start();
    private final AtomicInteger applied = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private volatile Runnable onLookup = () -> {};

    @AfterEach
    void close() {
        broker.close();
    }

    private final EngineDefinitions definitions = new EngineDefinitions(
            new EngineDefinitions.Vpns() {
                @Override
                public @Nullable VpnSupervisor find(String name) {
                    onLookup.run();
                    return broker.supervisor;
                }

                @Override
                public void create(VpnName name, VpnSettings settings) {
                    throw new AssertionError("VPN " + name + " is made");
                }
            },
            broker.clock);

    private void importBoth(int value) {
        String attributesJson =
                "','ingressEnabled':true,'egressEnabled':true,'respectTtlEnabled':true,'maxBindCount':" + value + "}";
        try {
            ImportPlan plan = definitions.importDocument(
                    DefinitionTexts.ofDefault(
                            ",'queues':[{'queueName':'a" + attributesJson + ",{'queueName':'b" + attributesJson + "]"),
                    DefinitionTexts.REPLACE);
            assertThat(plan.applied()).isTrue();
            applied.incrementAndGet();
        } catch (BrokerException conflict) {
            assertThat(conflict.code()).isEqualTo(ErrorCode.VERSION_CONFLICT);
            refused.incrementAndGet();
        }
    }

    private List<Long> bindCounts() {
        return definitions.export(List.of("default")).vpns().get(0).endpoints().stream()
                .filter(endpoint -> endpoint.name().length() == 1)
                .map(EndpointDefinition::settings)
                .map(settings -> (long) settings.maxBindCount())
                .toList();
    }

    @Test
    void concurrentImportsAreAppliedAtomically() throws Exception {
        importBoth(1);
        List<Future<?>> importers = new ArrayList<>();
        for (int thread = 0; thread < 3; thread++) {
            int base = 1_000 * thread;
            importers.add(broker.inBackground(() -> {
                for (int round = 1; round <= ROUNDS; round++) {
                    importBoth(base + round);
                }
                return true;
            }));
        }

        while (importers.stream().anyMatch(importer -> !importer.isDone())) {
            List<Long> seen = bindCounts();
            assertThat(seen).hasSize(2);
            assertThat(seen.get(0)).isEqualTo(seen.get(1));
        }
        for (Future<?> importer : importers) {
            importer.get(SOON_SECONDS, TimeUnit.SECONDS);
        }
        assertThat(applied.get() + refused.get()).isEqualTo(3 * ROUNDS + 1);
        assertThat(applied.get()).isGreaterThan(ROUNDS / 2);
    }

    /** A concurrent change of another attribute is overwritten only by an import that was planned after it. */
    @Test
    void anImportDoesNotUndoAChangeThatItHasNotSeen() throws Exception {
        importBoth(1);
        long first = view().version();
        Future<?> importer = broker.inBackground(() -> {
            for (int round = 2; round <= ROUNDS; round++) {
                importBoth(round);
            }
            return true;
        });
        int changes = 0;
        while (!importer.isDone()) {
            EndpointView before = view();
            EndpointSettings changed = before.settings().with(EndpointAttributes.MAX_REDELIVERY, changes % 100 + 1L);
            try {
                broker.administration.changeEndpoint(EndpointKind.QUEUE, "a", changed, before.version());
                changes++;
            } catch (BrokerException conflict) {
                assertThat(conflict.code()).isEqualTo(ErrorCode.VERSION_CONFLICT);
            }
        }
        importer.get(SOON_SECONDS, TimeUnit.SECONDS);

        List<Long> seen = bindCounts();
        assertThat(applied.get()).isPositive();
        assertThat(seen.get(1)).as("the last import that was applied").isPositive();
        long versions = view().version();
        assertThat(versions)
                .as("each change and each import is a version")
                .isLessThanOrEqualTo(first + changes + applied.get());
    }

    @Test
    void aMessageThatArrivesAfterTheImportsOwnPlanIsNotDeletedBeyondTheLimit() {
        broker.createQueue("q", "t");
        AtomicInteger lookups = new AtomicInteger();
        // The first two lookups check that the VPN exists, and plan the import.
        onLookup = () -> {
            if (lookups.incrementAndGet() == 3) {
                broker.publish("t", "late").orThrow();
            }
        };
        var options = new ImportOptions(false, true, true, OnConflict.REPLACE, Optional.empty(), Optional.of("none"));

        assertThatThrownBy(() -> definitions.importDocument(DefinitionTexts.ofDefault(""), options))
                .hasMessageContaining("The losses have grown");

        assertThat(broker.spooled("q")).isOne();
    }

    private EndpointView view() {
        return broker.administration.endpoint(EndpointKind.QUEUE, "a").orElseThrow();
    }
}
