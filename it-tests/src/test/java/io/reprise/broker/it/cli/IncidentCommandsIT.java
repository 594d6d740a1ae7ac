package io.reprise.broker.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import jakarta.jms.XAJMSContext;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that an operator needs during an incident. Each test has its own VPN where its protocol allows that. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
@RunAsClient
class IncidentCommandsIT {
    private final Cli cli = new Cli("admin");

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "incidents.war").addClass(Cli.class);
    }

    /** Writes the file as PowerShell would. */
    private void createVpn(String name, String members) {
        String json = "\uFEFF{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'" + name
                + "','queues':[{'queueName':'q','ingressEnabled':true,'egressEnabled':true}]" + members + "}]}";
        cli.with("REPRISE_VPN", name)
                .run(
                        json.replace('\'', '"').getBytes(StandardCharsets.UTF_16LE),
                        OutputStream.nullOutputStream(),
                        "definitions apply -")
                .ok();
    }

    @Test
    void aTopicEndpointIsListedBrowsedPurgedAndDeleted() {
        createVpn(
                "incident-topics",
                ",'topicEndpoints':[{'topicEndpointName':'shop/news','ingressEnabled':true,'egressEnabled':true}]");
        Api.as("admin")
                .json(
                        "PUT",
                        "SEMP/v2/config/msgVpns/incident-topics/topicEndpoints/shop%2Fnews/subscriptions/news",
                        "{}");
        cli.run("publish news first -p n:int=1").ok();
        cli.run("publish news second").ok();

        assertThat(cli.run("topic-endpoint list").ok()).containsPattern("shop/news +true +2 ");
        assertThat(cli.run("topic-endpoint purge shop/news --selector n=1").failed(2))
                .contains("1 of 2 messages from topic endpoint shop/news");
        cli.run("topic-endpoint purge shop/news --selector n=1 --yes").ok();
        assertThat(cli.run("topic-endpoint browse shop/news").ok())
                .contains("second")
                .doesNotContain("first");
        cli.run("topic-endpoint delete shop/news --yes").ok();
        assertThat(cli.rows("topic-endpoint list")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"commit, heuristically-committed, 1", "rollback, heuristically-rolled-back, 0"})
    void anInDoubtTransactionIsDecidedAndForgotten(String decision, String state, int messages) throws XAException {
        String queue = "incident-" + decision;
        cli.run("queue create", queue).ok();
        List<String> earlier = xids();
        prepareSend(queue);
        String xid = xids().stream()
                .filter(each -> !earlier.contains(each))
                .findFirst()
                .orElseThrow();

        assertThat(cli.run("transaction", decision, xid).failed(2)).contains("--yes");
        cli.run("transaction", decision, xid, "--yes").ok();

        assertThat(cli.run("transaction list").ok()).containsPattern(xid + " +" + state);
        assertThat(cli.rows("queue browse " + queue)).hasSize(messages);
        cli.run("transaction forget --yes", xid).ok();
        assertThat(xids()).doesNotContain(xid);
    }

    private List<String> xids() {
        return cli.rows("transaction list").stream()
                .map(row -> row.getString("xid"))
                .toList();
    }

    private static void prepareSend(String queue) throws XAException {
        var xid = new XidImpl(new byte[] {1}, 7, queue.getBytes(UTF_8));
        String url = "tcp://" + SharedBroker.httpUri().getAuthority() + "?httpUpgradeEnabled=true&useEpoll=false";
        try (var factory = new ActiveMQXAConnectionFactory(url + "&initialConnectAttempts=10");
                XAJMSContext context = factory.createXAContext("admin", SuiteUsers.password("admin"))) {
            context.getXAResource().start(xid, XAResource.TMNOFLAGS);
            context.createProducer().send(context.createQueue(queue), "in doubt");
            context.getXAResource().end(xid, XAResource.TMSUCCESS);
            context.getXAResource().prepare(xid);
        }
    }

    @Test
    void typedPropertiesAreFoundAndAStringIsMentioned() {
        createVpn("incident-types", "");
        cli.run("publish -q q text -p customer=42").ok();
        assertThat(cli.run("message search q --selector customer=42").err())
                .contains("customer is a string, not a number");

        cli.run("publish -q q single -p customer:int=42 -p vip:boolean=TRUE").ok();
        cli.pipe("batched", "publish -q q -p customer:long=42 -p vip:bool=true").ok();

        assertThat(cli.run("message search q --selector", "customer = 42 AND vip")
                        .ok())
                .contains("single", "batched")
                .doesNotContain("text");
        assertThat(cli.run("publish -q q x -p n:byte=300").failed(2)).contains("'300' is not a valid byte");
        assertThat(cli.run("publish -q q x -p n:date=1").failed(2)).contains("unknown type");
        assertThat(cli.run("publish -q q x -p n=1 -p n:int=1").failed(2)).contains("twice");
    }

    @Test
    void theHistoryIsTurnedOnAndCountedBeforeItIsDeleted() {
        createVpn("incident-history", "");
        assertThat(cli.run("history enable --quota 5 --keep 2h").ok()).contains("on: up to 5 MB, for 2h");
        assertThat(cli.run("history enable").ok()).contains("5 MB, for 2h");
        cli.run("publish -q q a").ok();

        await().untilAsserted(() ->
                assertThat(cli.run("history disable").err()).contains("bytes of message history", "--yes"));
        assertThat(cli.run("history show").ok()).contains("is on");
        assertThat(cli.run("history disable --yes").ok()).contains("is off");
    }

    @Test
    void commandsCountTheMessagesOutsideTheBacklog() {
        createVpn("incident-total", "");
        cli.pipe("a\nb", "publish -q q").ok();
        cli.run("log create").ok();
        cli.run("publish -q q logged").ok();
        cli.run("replay start q --no-keep-backlog --wait --yes").ok();

        assertThat(cli.run("queue show q").ok()).containsPattern("Messages: +3");
        assertThat(cli.run("queue delete q").failed(2)).contains("and its 3 messages.");
        assertThat(cli.run("queue purge q").failed(2)).contains("up to 3 messages");
        assertThat(cli.run("queue purge q --yes").ok()).contains("Deleted 1 message.");
    }

    @Test
    void aReplayReportsItsDeadLettersAndCommandsCountWhatTheyDestroy() {
        createVpn("incident-replay", "");
        cli.run("log create").ok();
        cli.pipe("poison\ngood", "publish -q q").ok();
        List<JsonObject> sent = cli.rows("queue browse q");
        String deadLetter = "message dead-letter q " + sent.get(0).get("msgId");
        cli.run(deadLetter).ok();

        cli.run("replay start q --wait --yes").ok();
        assertThat(cli.run("queue delete q").failed(2)).contains("and its 2 messages.");
        cli.run(deadLetter).ok();

        assertThat(cli.run("consume q -n 1 --json").ok())
                .contains("\"replay\":1", "\"spooledTimeMillis\":" + sent.get(1).get("spooledTime"));
        await().untilAsserted(() ->
                assertThat(cli.run("replay status q").ok()).containsPattern("complete +\\S+ +2 +1 +1 +0"));
        List<JsonObject> dead = cli.rows("dead list q");
        assertThat(dead.get(0).get("twinMsgId")).isEqualTo(dead.get(1).get("msgId"));
        assertThat(cli.run("log trim --before now").failed(2)).contains("trims 2 of the log's 2");
        assertThat(cli.run("log trim --before", sent.get(1).getString("replicationGroupMsgId"))
                        .failed(2))
                .contains("trims 1 of the log's 2");
        assertThat(cli.run("log export --from", "yesterday 10:00").err())
                .containsPattern("--from yesterday 10:00 is \\S+T10:00:00")
                .contains("Exported 2 messages");
        assertThat(cli.run("replay start q --dry-run --from 10:00").err())
                .containsPattern("--from 10:00 is \\S+T10:00:00");
    }

    @Test
    void aSupportBundleHasEveryPartButNoPayloadOrSecret(@TempDir Path folder) throws IOException {
        createVpn(
                "incident-bundle",
                ",'restDeliveryPoints':[{'restDeliveryPointName':'hook',"
                        + "'restConsumers':[{'restConsumerName':'c','authenticationHttpBasicPassword':'hush-password'}],"
                        + "'queueBindings':[{'queueBindingName':'q','postRequestTarget':'/hush-token'}]}]");
        cli.run("publish -q q hush-payload -p card=hush-property").ok();
        Path file = folder.resolve("all.zip");

        new Cli("admin").run("support-bundle -o", file.toString()).ok();

        Map<String, String> files = unzip(file);
        assertThat(files).containsKeys("versions.json", "nodes.json", "alarms.json", "vpn-default/status.json");
        assertThat(files.get("server.json"))
                .contains("innodb_flush_log_at_trx_commit", "java.version")
                .doesNotContain("wsrep_sst_auth");
        assertThat(files.get("threads.txt")).contains("Committer");
        assertThat(files.get("metrics.txt")).contains("reprise_");
        assertThat(files.get("vpn-incident-bundle/queues.json")).contains("conditionReason");
        assertThat(files.get("vpn-incident-bundle/definitions.json")).contains("postRequestTarget");
        assertThat(files.toString()).doesNotContain("hush-");
        assertThat(cli.run("support-bundle -o", file.toString()).failed(2)).contains("exists");

        Path partial = folder.resolve("partial.zip");
        assertThat(new Cli("monitor")
                        .run("support-bundle --vpn default -o", partial.toString())
                        .failed(1))
                .contains("threads.txt");
        assertThat(unzip(partial)).containsKeys("missing.txt", "alarms.json").doesNotContainKey("threads.txt");
    }

    @Test
    void aPurgeCountsTheMatchesOfItsSelector() {
        createVpn("incident-purge", "");
        cli.run("publish -q q kept").ok();
        cli.pipe("bad\n".repeat(205), "publish -q q -p k=a&b").ok();
        String purge = "queue purge q --selector k='a&b'";

        assertThat(cli.run(purge).failed(2)).contains("deletes 205 of 206 messages");
        assertThat(new Cli("operator").run(purge + " --vpn incident-purge").err())
                .contains("an unknown number of 206 messages");
    }

    @Test
    void theLogTakesAnAgeLimitAndRetentionNamesWhatKeepsTheOldestMessage() {
        createVpn("incident-retention", "");
        cli.run("log create").ok();
        assertThat(cli.run("log update --max-age 30d").ok()).contains("an age limit of 30d");
        assertThat(cli.run("log update --quota 50 --json").ok()).contains("\"maxMsgAge\":2592000");
        assertThat(cli.run("log update --max-age soon").failed(2)).contains("soon");
        cli.run("publish -q q a").ok();
        long msgId = cli.rows("queue browse q").get(0).getJsonNumber("msgId").longValue();

        await().untilAsserted(() -> assertThat(cli.run("retention").ok())
                .contains("old, id " + msgId)
                .containsPattern("Kept by:? +queue q"));
    }

    private static Map<String, String> unzip(Path file) throws IOException {
        Map<String, String> files = new HashMap<>();
        try (var zip = new ZipInputStream(Files.newInputStream(file))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return files;
    }

    @Test
    void settingsTakeUnitsAndLikelyMistakesAreWarnedOf() {
        createVpn("incident-typing", "");

        assertThat(cli.run("log create --quota 10GB").ok()).contains("10000 MB");
        assertThat(cli.run("queue create last --set maxMsgSpoolUsage=0").err())
                .contains("keeps only its newest message");
        assertThat(cli.run("queue subscribe q orders/+/# news").err())
                .contains("Did you mean 'orders/*/>'?")
                .hasLineCount(1);
        assertThat(cli.run("queue update q --set defaultTtl=1h").ok()).contains("0 -> 3600000");
    }

    @Test
    void aPublishThatMissesTheQueueOfItsNameMentionsTheOption() {
        createVpn("incident-topic", "");

        Cli.Result missed = cli.run("publish q a");

        assertThat(missed.ok()).contains("to topic q");
        assertThat(missed.err()).contains("queue 'q', add --queue");
        assertThat(cli.run("publish unheard a").err()).isEmpty();
        assertThat(cli.run("publish --queue q a").err()).isEmpty();
        cli.run("queue subscribe q q").ok();
        assertThat(cli.run("publish q a").err()).isEmpty();
    }

    @Test
    void aDeadLetterIsCorrectedAndLeavesTheSnapshotAlone() {
        createVpn("incident-edit", ",'maxMsgHistoryUsage':1");
        cli.run("queue subscribe q price").ok();
        cli.run("publish price 1O --retain").ok();
        cli.run("message dead-letter q " + cli.rows("queue browse q").get(0).get("msgId"))
                .ok();
        String edit = "dead edit q --id " + cli.rows("dead list").get(0).get("msgId");

        cli.run("log create").ok();
        cli.run("restore-point create before").ok();

        Cli.Result edited = cli.run(edit + " --text 10");
        String newId = edited.ok().replaceAll("(?s).* (\\d+)\\.\\s*", "$1");

        assertThat(edited.err()).contains("Take a new backup");

        assertThat(cli.run("consume q -n 1").ok()).isEqualTo("10\n");
        assertThat(cli.run("snapshot price").ok()).contains("1O");
        assertThat(cli.run("message history " + newId).ok()).containsIgnoringCase("acknowledged");
        cli.pipe("11", edit + " --file -").failed(5);
    }

    @Test
    void theManualsCommandsRetryOneCauseAndDeleteAnother() throws IOException {
        createVpn("incident-causes", "");
        cli.run("queue create payments --set respectTtlEnabled=true").ok();
        cli.pipe("a\nb\nc", "publish -q payments --ttl 1s").ok();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cli.rows("dead list payments").size() == 3);
        cli.run("queue update payments --set respectTtlEnabled=false").ok();
        for (String queue : List.of("payments", "q")) {
            cli.pipe("d\ne", "publish -q " + queue).ok();
            cli.rows("queue browse " + queue)
                    .forEach(row -> cli.run("message dead-letter " + queue + " " + row.get("msgId"))
                            .ok());
        }
        List<JsonObject> causes = cli.rows("dead causes payments");
        String section = Files.readString(Path.of("../docs/dead-letters.md"))
                .replaceFirst("(?s).*# Dead letters by cause(.*?)\n#.*", "$1")
                .replace("5be0c1a47d92", causes.get(0).getString("groupId"))
                .replace("0f83d26b9c15", causes.get(1).getString("groupId"));
        List<String> commands = Pattern.compile("(?m)^[ $]*reprise (.+)")
                .matcher(section)
                .results()
                .map(line -> line.group(1))
                .toList();

        assertThat(commands).hasSize(4);
        assertThat(section)
                .containsIgnoringWhitespaces(
                        cli.run(commands.get(0)).ok().lines().findFirst().orElseThrow());
        assertThat(cli.run(commands.get(1)).ok()).contains("Retried 3 messages");
        assertThat(payloads(commands.get(2))).containsExactly("e", "d");
        assertThat(cli.run(commands.get(3)).failed(2)).contains("deletes 2 messages");
        cli.run(commands.get(3), "--yes").ok();

        assertThat(payloads("queue browse payments")).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(cli.rows("dead list"))
                .extracting(row -> row.getString("deathEndpointName"))
                .containsExactly("q", "q");
    }

    private List<String> payloads(String command) {
        return cli.rows(command).stream()
                .map(row -> row.getString("payloadPreview"))
                .toList();
    }
}
