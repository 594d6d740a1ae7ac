package io.reprise.broker.engine.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.deliver.DueMessages;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.spi.management.PushCounters;
import io.reprise.broker.model.spi.management.Retention;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.WireRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that docs/reference/metrics.md lists exactly the metrics that a scrape returns. */
class MetricsDocumentTest {
    private static final VpnStatistics EMPTY_STATISTICS = new VpnStatistics(
            "ACTIVE", 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
            0);

    private static EndpointSeries.Values replayingQueue() {
        EndpointReplay replay = new EndpointReplay(
                ReplayState.ACTIVE,
                1,
                0,
                0,
                1,
                0,
                0,
                1,
                0,
                List.of(),
                0,
                0,
                0,
                0,
                EndpointReplay.NONE.failure(),
                0,
                0,
                List.of(),
                EndpointReplay.NONE.scope());
        EndpointSummary none = EndpointSummary.NONE;
        return new EndpointSeries.Values(
                EndpointKind.QUEUE,
                "q",
                new EndpointSummary(none.own(), 0, 0, 0, 0, replay, 0, 0, 0, none.unconsumed(), none.outcome()),
                new DispatchMetrics(0, 0, 0, 0, 0, 0, 0, new DispatchCounters()),
                new DueMessages(0, 0, 0),
                EndpointCondition.OK,
                0,
                0,
                0,
                0,
                0);
    }

    private static String scrape() throws IOException {
        EngineMetrics metrics = new EngineMetrics();
        metrics.registerClockRefused(sink -> sink.accept("default", true));
        metrics.registerWaitingOperations(sink -> sink.accept("default", 3));
        metrics.registerAlarmsAndEvents(() -> List.of("default"), new Alarms(), new Events());
        metrics.registerVpnStatistics(sink -> sink.accept("default", EMPTY_STATISTICS));
        metrics.registerReplayLogs(sink -> sink.accept(
                "default",
                new ReplayLogMetrics(
                        new ReplayLogStatus(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0),
                        1_000_000,
                        new Retention.LogReach(0, 0, Retention.Limit.NONE))));
        metrics.registerOldestMessages(
                sink -> sink.accept("default", () -> Retention.OldestMessage.NONE), Runnable::run);
        metrics.registerRejections(sink -> sink.accept("default", Map.of(ErrorCode.BACK_PRESSURE, 2L)));
        metrics.registerEndpointsAndBeans(
                sink -> sink.accept("default", new EndpointSeries(List.of(replayingQueue()), 0, 0, 0)),
                () -> List.of(FakeBean.idle("shop.OrderBean")));
        metrics.registerStorage(sink -> sink.accept("default", new StorageUsage(0, 0, 0)));
        metrics.registerMemory(new MemoryBudget(0, task -> {}), new BacklogMemory(0), new ThreadFailures());
        metrics.registerDatabaseHistory(() -> 7);
        metrics.registerCluster(List::of, () -> 0);
        WireRegistry wire = new WireRegistry();
        wire.certificateRead(new ListenerView(Protocol.AMQP, true, "127.0.0.1", 5671), Optional.of(Instant.EPOCH));
        metrics.registerListeners(wire, InstantSource.system());
        metrics.registerPushes(sink -> sink.accept("default", List.of(new PushCounters().snapshot())));
        metrics.registerLive(sink -> sink.accept("default", LiveStatistics.NONE));
        CommitListener listener = metrics.commitListener("default");
        listener.committed(1_000_000, 1, 1, 1_000);
        listener.publishConfirmed(1_500_000);
        listener.delivered(3);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.write(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void activeAlarmIsExportedAsOne() throws IOException {
        assertThat(scrape()).contains("reprise_clock_refused{vpn=\"default\"} 1.0");
    }

    @Test
    void buildIsExportedAsLabels() throws IOException {
        BuildInfo build = BuildInfo.current();

        assertThat(scrape())
                .contains("reprise_build_info{commit=\"%s\",version=\"%s\"} 1"
                        .formatted(build.commit(), build.version()));
    }

    @Test
    void documentIsCurrent() throws IOException {
        Map<String, String> helps = new TreeMap<>();
        Map<String, String> types = new TreeMap<>();
        scrape().lines().filter(line -> line.startsWith("# ")).forEach(line -> {
            String[] words = line.split(" ", 4);
            (words[1].equals("HELP") ? helps : types).put(words[2], words[3]);
        });
        MarkdownTable table = new MarkdownTable("Metric", "Type", "Meaning");
        helps.entrySet().stream()
                .filter(help -> !help.getKey().endsWith("_created"))
                .forEach(help -> table.row(
                        "`" + help.getKey() + "`", String.valueOf(types.get(help.getKey())), help.getValue()));

        CheckedInDocument.named("reference/metrics.md").assertContentEquals("""
                        # Metrics of the engine

                        Generated from the engine's registry; do not edit. `/reprise/metrics` serves these in Prometheus
                        text format, in base units. A VPN's metrics have the label `vpn`. Alarms, events
                        and rejections are also labelled by name. `reprise_endpoint_*` has `kind` and `endpoint`. An endpoint has
                        the series about a replay only while one runs.

                        """ + table);
    }
}
