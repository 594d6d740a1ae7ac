package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.redelivery.OverflowEvictor;
import io.reprise.broker.model.definition.AttributeChange;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Merging, and the losses and warnings of a plan. */
class ImportConsequencesTest {
    private final TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private static ImportPlan run(BrokerDefinitions definitions, String members, OnConflict mode, boolean dryRun) {
        String json = "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default'," + members + "}]}";
        ImportPlan plan = definitions.importDocument(
                DefinitionsReader.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), "test"),
                new ImportOptions(dryRun, false, false, mode, Optional.empty()));
        assertThat(plan.problems()).isEmpty();
        return plan;
    }

    private ImportPlan merge(String members) {
        return run(broker.definitions(), members, OnConflict.MERGE, false);
    }

    private ImportPlan mergeQueue(String settings) {
        return merge("'queues':[{'queueName':'q'," + settings + "}]");
    }

    private static List<String> losses(ImportPlan plan) {
        return plan.losses().stream()
                .map(loss -> loss.count() + " " + loss.kind().slug())
                .toList();
    }

    @Test
    void replacingTheVpnCountsItsHistoryAndMergingKeepsIt() {
        merge("'maxMsgHistoryUsage':1");
        broker.createQueue("q", "t");
        broker.publish("t", "m").orThrow();
        String newQueue = "'queues':[{'queueName':'new'}]";

        assertThat(run(broker.definitions(), newQueue, OnConflict.REPLACE, true).losses())
                .singleElement()
                .extracting(DataLoss::description)
                .asString()
                .contains("maxMsgHistoryUsage=0", "message history");
        assertThat(run(broker.definitions(), newQueue, OnConflict.KEEP, true).losses())
                .isEmpty();
        assertThat(merge(newQueue).losses()).isEmpty();
        assertThat(broker.administration.vpn().settings().maxMsgHistoryBytes()).isEqualTo(1_000_000);
        broker.clock.advance(Duration.ofSeconds(30));
        assertThat(merge("'msgHistoryExpireTime':60").losses()).isEmpty();
        assertThat(merge("'msgHistoryExpireTime':10").losses()).hasSize(1);
    }

    @Test
    void warnsThatPruningAClientUsernameMayLeaveItsUserIn() {
        merge("'clientUsernames':[{'clientUsername':'payroll','enabled':true}]");
        byte[] without = "{\"definitionsVersion\":2,\"msgVpns\":[{\"msgVpnName\":\"default\"}]}"
                .getBytes(StandardCharsets.UTF_8);

        ImportPlan plan = broker.definitions()
                .importDocument(
                        DefinitionsReader.read(without, "test"),
                        new ImportOptions(true, true, false, OnConflict.MERGE, Optional.empty()));

        assertThat(plan.warnings()).singleElement().asString().contains("'payroll'", "Disable it");
    }

    @Test
    void aStartUpFileIsMergedInEachEncoding(@TempDir Path folder) throws IOException {
        merge("'maxMsgHistoryUsage':1");
        for (String charset : List.of("UTF-8", "UTF-16", "UTF-16BE", "UTF-16LE", "x-UTF-16LE-BOM")) {
            String json = "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default','queues':[{'queueName':'é"
                    + charset + "'}]}]}";
            Path file =
                    Files.write(folder.resolve(charset), json.replace('\'', '"').getBytes(charset));

            new BootDefinitions(
                            file,
                            OnConflict.MERGE,
                            broker.definitions(),
                            vpn -> BootReadiness.State.READY,
                            health -> {})
                    .run();

            assertThat(broker.endpointId("é" + charset)).isPositive();
        }
        assertThat(broker.administration.vpn().settings().maxMsgHistoryBytes()).isEqualTo(1_000_000);
    }

    @Test
    void mergingChangesOnlyTheNamedSettingsAlsoBackToTheirDefaults() {
        merge(
                "'queues':[{'queueName':'q','maxRedelivery':3,'accessType':'non-exclusive'}],'replayLogs':[{'replayLogName':'l','ingressEnabled':false,'maxSpoolUsage':1}]");

        ImportPlan plan = merge("'queues':[{'queueName':'q','maxRedelivery':0,'partitionCount':2}],"
                + "'replayLogs':[{'replayLogName':'l','ingressEnabled':true}],"
                + "'aclProfiles':[{'aclProfileName':'default','publishTopicDefaultAction':'disallow'}]");

        assertThat(plan.changes().stream()
                        .flatMap(change -> change.attributes().stream())
                        .map(AttributeChange::name))
                .containsExactlyInAnyOrder(
                        "maxRedelivery", "partitionCount", "ingressEnabled", "publishTopicDefaultAction");
    }

    @Test
    void anExportOfTheFirstVersionLeavesADisabledLogAsItIs() {
        merge("'replayLogs':[{'replayLogName':'l','ingressEnabled':false,'egressEnabled':false,'maxSpoolUsage':0}]");

        ImportPlan plan = run(broker.definitions(), "'replayLogs':[{'replayLogName':'l'}]", OnConflict.REPLACE, false);

        assertThat(plan.changes())
                .noneMatch(change ->
                        change.name().equals("l") && !change.attributes().isEmpty());
        assertThat(broker.administration
                        .replayLogView()
                        .orElseThrow()
                        .settings()
                        .toMap())
                .containsEntry("ingressEnabled", false)
                .containsEntry("egressEnabled", false)
                .containsEntry("maxSpoolUsage", 0L);
    }

    @Test
    void countsSnapshotsDuplicateIdsAndCachedMessages() {
        for (int i = 0; i < 5; i++) {
            broker.publish(Message.to(TopicName.of("t/" + i))
                            .retained(true)
                            .property(KeyProperties.DUPLICATE_ID, "d")
                            .text("m")
                            .build())
                    .orThrow();
            broker.clock.advance(Duration.ofSeconds(10));
        }
        await().until(() -> broker.vpn.live().statistics().cachedMsgs() == 5);

        assertThat(broker.definitions().lossesOfDeletion("default"))
                .map(loss -> loss.count() + " " + loss.kind().slug())
                .contains("5 snapshots", "5 cached-messages", "5 duplicate-ids");
        assertThat(losses(merge("'maxDuplicateIds':4"))).containsExactly("1 duplicate-ids");
        assertThat(losses(merge("'snapshotExpireTime':25,'duplicateIdWindow':35,'cacheExpireTime':0")))
                .containsExactly("3 snapshots", "5 cached-messages", "2 duplicate-ids");
    }

    @Test
    void lowerQuotasRemoveAsManyMessagesAsPlanned() {
        merge("'replayLogs':[{'replayLogName':'l','maxSpoolUsage':5,'ingressEnabled':true}]");
        broker.createQueue("q", "t");
        for (int i = 0; i < 8; i++) {
            broker.publish("t", "m".repeat(190_000)).orThrow();
        }

        assertThat(losses(merge("'replayLogs':[{'replayLogName':'l','maxSpoolUsage':1}]")))
                .containsExactly("4 logged-messages");
        assertThat(broker.administration.replayLog().after(0, 10)).hasSize(4);
        assertThat(mergeQueue("'maxMsgSpoolUsage':1").losses()).isEmpty();
        assertThat(losses(mergeQueue("'overflowPolicy':'discardOld'"))).containsExactly("3 messages");
        new OverflowEvictor(broker.core(), Runnable::run, "test").runOnce();
        await().until(() -> broker.spooled("q") == 5);
    }

    @Test
    void countsTheMessagesThatALimitOrATimeToLiveRemoves() {
        broker.createQueue("q", "t");
        ConsumerSession session = broker.consume("q");
        session.apply(broker.publishAndReceive(session, "t", "failed"), DeliveryAction.FAIL);
        mergeQueue("'respectTtlEnabled':true,'maxTtl':1");
        broker.publish("t", "expires").orThrow();
        mergeQueue("'respectTtlEnabled':false");
        broker.clock.advance(Duration.ofSeconds(2));

        assertThat(mergeQueue("'respectTtlEnabled':true,'expiryMsgQueue':'','maxRedelivery':1")
                        .losses())
                .extracting(DataLoss::description)
                .containsExactly(
                        "VPN 'default': the delivery limit of queue 'q' dead-letters 1 message.",
                        "VPN 'default': the time to live of queue 'q' deletes 1 message.");
    }

    @Test
    void countsWhatANewAgeLimitDeletes() {
        new ReplayLogFixture(broker).create(1);
        broker.createQueue("q", "t");
        for (int i = 0; i < 5; i++) {
            broker.publish("t", "m").orThrow();
            broker.clock.advance(Duration.ofSeconds(10));
        }

        assertThat(merge(
                                "'replayLogs':[{'replayLogName':'log','maxMsgAge':25}],'queues':[{'queueName':'q','maxMsgAge':35}]")
                        .losses())
                .extracting(DataLoss::count)
                .containsExactly(3L, 2L);
        broker.backgroundTasks.runAll();
        assertThat(broker.administration.replayLog().status().messages()).isEqualTo(2);
        assertThat(broker.spooled("q")).isEqualTo(3);
        assertThat(mergeQueue("'maxMsgAge':60").losses()).isEmpty();
    }

    @Test
    void warnsOfWhatIsCreatedOrChanged() {
        String queues = "'queues':[{'queueName':'a ','maxTtl':5,'respectTtlEnabled':false},{'queueName':'b\\u200b'}]";

        assertThat(String.join("\n", merge(queues).warnings()))
                .contains("U+0020", "U+200B", "maxTtl has no effect without respectTtlEnabled");
        assertThat(merge(queues).warnings()).isEmpty();
        assertThat(mergeQueue("'maxTtl':5").warnings()).isEmpty();
    }

    @Test
    void anotherNodeMergesAndCounts() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            BrokerSpi other =
                    cluster.node(cluster.node(0).owns("default") ? 1 : 0).broker();
            assertThat(run(other.definitions(), "'maxMsgHistoryUsage':1", OnConflict.MERGE, false)
                            .warnings())
                    .isEmpty();
            other.vpn("default")
                    .commit(WorkUnit.publishing(TestVpn.message("t", "m")))
                    .orThrow();

            await().untilAsserted(
                            () -> assertThat(run(other.definitions(), "'maxMsgHistoryUsage':0", OnConflict.MERGE, true)
                                            .losses())
                                    .hasSize(1));
        }
    }
}
