package io.reprise.broker.it.cli;

import static io.reprise.broker.it.fixture.Api.as;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.wire.Listeners;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.testing.NeedsPosix;
import jakarta.jms.JMSContext;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ArquillianTest
@ServerSetup(SharedBroker.class)
@RunAsClient
class CliIT {
    private final Cli cli = new Cli("admin");

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "cli.war")
                .addClass(PaymentBean.class)
                .addClass(InvoiceBean.class);
    }

    @Test
    void operatorFindsFailedMessagesRetriesThemAndReplaysTheLastHour() {
        Cli operator = new Cli("operator");
        eventually(
                () -> assertThat(operator.run("queue show payments").ok()).contains("payments/>", "active-consumer"));
        cli.run("log create").ok();
        cli.run("publish payments/eu 10").ok();

        eventually(() -> assertThat(operator.run("status").ok())
                .startsWith("Reprise is UP.\nVersion " + BuildInfo.current().describe())
                .containsPattern("Database: a round trip takes [0-9.]+ ms, and a flush [0-9.]+ ms"));
        assertThat(operator.run("nodes").ok())
                .containsPattern("(?s)\\n(\\S+) +standalone +true .*\\ndefault +\\1 +ACTIVE");
        assertThat(operator.run("nodes rebalance").ok()).contains("spread evenly");
        assertThat(operator.run("nodes hand-over node2").err()).contains("not a node of a cluster");
        eventually(() ->
                assertThat(operator.run("queue list").ok()).containsPattern("#DEAD_MSG_QUEUE .* 1 dead letter waits"));
        assertThat(operator.run("queue show payments").ok()).containsPattern("Delivery limit: +2, set by consumer");
        assertThat(cli.run("dead list payments").ok())
                .contains("redelivery", "java.lang.IllegalStateException: The ledger is offline");
        assertThat(operator.run("dead list").ok()).contains("payments").doesNotContain("ledger");
        cli.run("queue create", "other,1").ok();
        assertThat(operator.rows("dead list other,1")).isEmpty();
        assertThat(operator.run("dead retry other,1").ok()).isEqualTo("Retried 0 messages.\n");
        assertThat(operator.run("dead retry other,1 --id "
                                + operator.rows("dead list").get(0).get("msgId"))
                        .failed(1))
                .contains("payments");
        assertThat(operator.run("dead retry payments").ok()).isEqualTo("Retried 1 message.\n");
        eventually(() -> assertThat(operator.object("queue show payments").getInt("acknowledgedMsgs"))
                .isEqualTo(1));
        assertThat(operator.run("queue list --where condition!=ok").ok()).doesNotContain("payments", "#DEAD_MSG_QUEUE");
        assertThat(operator.run("replay start payments --from 1h --wait").ok())
                .isEqualTo("Replayed 1 message to payments.\n");
        eventually(() -> assertThat(operator.run("replay status").ok()).containsPattern("payments +complete"));
    }

    @Test
    void onCallUserUnblocksAQueueInThreeCommands() throws IOException {
        Cli onCall = new Cli("support");
        eventually(() -> assertThat(onCall.run("queue show invoices").ok()).contains("active-consumer"));
        long startNanos = System.nanoTime();
        cli.pipe("poison\n" + "good\n".repeat(137), "publish -q invoices").ok();
        eventually(() -> assertThat(onCall.run("status").ok())
                .containsPattern("(?s)redelivery-unbounded.*critical.*/queues/invoices"));

        String id = blockingMessage(onCall, 137);
        assertThat(Files.readAllLines(SharedBroker.log()))
                .filteredOn(line ->
                        line.contains("WFLYEJB0034") && line.contains("InvoiceBean") && line.contains("Could not book"))
                .as("a stack trace a minute")
                .hasSizeBetween(
                        1,
                        1
                                + (int) Duration.ofNanos(System.nanoTime() - startNanos)
                                        .toMinutes());
        onCall.run("bean running --stacks").ok();
        assertThat(onCall.run("message get invoices " + id).ok())
                .contains(
                        "poison",
                        "Caused by: java.sql.SQLException: Account 4711",
                        "at " + InvoiceBean.class.getName());
        assertThat(onCall.run("message dead-letter invoices " + id).ok()).contains("dead-lettered");

        eventually(() -> assertThat(onCall.run("queue show invoices").ok())
                .containsPattern("(?s)Acknowledged: +137.*Condition: +ok"));
        eventually(() ->
                assertThat(onCall.run("status").ok()).doesNotContain("invoices", "server-hook-failed", "not-checked"));
        assertThat(onCall.run("dead causes invoices").ok()).contains("Could not book; caused by java.sql.SQLException");
        onCall.run("dead retry invoices --cause 0123456789ab").failed(5);
        String cause = onCall.rows("dead causes invoices").get(0).getString("groupId");
        assertThat(onCall.rows("dead list invoices --newest-first --cause " + cause))
                .hasSize(1);
        assertThat(onCall.run("dead delete invoices --cause " + cause).failed(2))
                .contains("deletes 1 message");
        assertThat(onCall.run("dead retry invoices --cause " + cause).ok()).isEqualTo("Retried 1 message.\n");

        cli.run("queue create parked").ok();
        cli.run("publish -q invoices good").ok();
        assertThat(onCall.run("message move invoices " + blockingMessage(onCall, 1) + " parked")
                        .ok())
                .contains("moved to parked");
        eventually(() -> assertThat(onCall.rows("queue browse parked")).hasSize(1));
        String parked = "parked " + onCall.rows("queue browse parked").get(0).get("msgId");
        assertThat(new Cli("operator").run("message get " + parked).err()).contains("reprise-browse");
        new Cli("monitor").run("message delete -y " + parked).failed(3);
        assertThat(onCall.run("message delete " + parked).failed(2)).contains("--yes");
        assertThat(onCall.run("message delete -y " + parked).ok()).contains("was deleted");
        onCall.run("message get " + parked).failed(5);
    }

    @Test
    void operatorPausesAWebhookButCannotEnableIt() {
        Cli operator = new Cli("operator");
        String points = "SEMP/v2/config/msgVpns/default/restDeliveryPoints";
        as("admin").json("POST", points, "{'restDeliveryPointName':'crm','enabled':true}");

        new Cli("monitor").run("webhook pause crm").failed(3);
        operator.run("webhook pause other").failed(5);
        operator.run("webhook pause crm").ok();
        assertThat(operator.run("webhook list").ok()).containsPattern("crm +paused");
        as("admin").json("PATCH", points + "/crm", "{'enabled':false}");
        assertThat(operator.run("webhook resume crm").ok()).contains("until an administrator enables it");
        as("admin").delete(points + "/crm");
    }

    @Test
    void showsTheQuotaInForce() {
        cli.run("queue create exact --set maxMsgSpoolBytes=1000").ok();

        assertThat(cli.run("queue show exact").ok()).containsPattern("Quota: +1000 bytes");
        cli.run("queue delete -y exact").ok();
    }

    private static String blockingMessage(Cli user, int waiting) {
        Pattern line =
                Pattern.compile("invoices +blocked +Message (\\d+) has failed \\d+ times; " + waiting + " waiting");
        AtomicReference<String> id = new AtomicReference<>();
        eventually(() -> {
            String status = user.run("status").ok();
            Matcher found = line.matcher(status);
            assertThat(found.find()).as(status).isTrue();
            id.set(found.group(1));
        });
        return id.get();
    }

    @Test
    @NeedsPosix
    void replayOfOneCustomerKeepsTheBacklogAndAsksOnATerminal() throws IOException {
        useNewVpn("cli-selector");
        cli.run("queue create q").ok();
        cli.run("log create all --quota 5").ok();
        cli.run("publish --queue q -p customer=42 mine").ok();
        cli.run("publish --queue q -p customer=7 other").ok();
        cli.run("consume q -n 2").ok();

        assertThat(answerOnTerminal("replay start q", () -> "n")).contains("would deliver 2 messages", "Cancelled.");
        assertThat(cli.object("replay status q").getInt("replayStartCount")).isZero();

        cli.run("publish --queue q waiting").ok();
        assertThat(cli.run("replay start q --dry-run --no-keep-backlog --selector", "customer = '42'")
                        .ok())
                .contains("1 message now waiting would not be delivered at all");
        assertThat(cli.run("replay start q --selector", "customer =").failed(1)).contains("selector");
        cli.run("replay start q --wait --selector", "customer = '42'").ok();
        assertThat(cli.run("consume q -n 2").ok()).isEqualTo("mine\nwaiting\n");
    }

    @Test
    void replayWarnsOfLossAndCanBeCancelled() {
        useNewVpn("cli-replay");
        cli.run("queue create q").ok();
        cli.run("publish --queue q unlogged").ok();
        assertThat(cli.run("log show").failed(5)).contains("reprise log create");
        cli.run("log create all --quota 5").ok();
        cli.pipe("a\nb\nc", "publish --queue q").ok();
        String second = cli.rows("queue browse q").get(2).getString("replicationGroupMsgId");

        for (String from : List.of("beginning", "1h30m", "PT1H", "-PT1H", "2 days ago")) {
            assertThat(cli.run("replay start q --dry-run --no-keep-backlog --from", from)
                            .ok())
                    .contains("deliver 3 messages and remove 4");
        }
        assertThat(cli.run("replay start q --dry-run --no-keep-backlog --from", second)
                        .ok())
                .contains("deliver 1 message", "3 messages now waiting would not be delivered at all");
        assertThat(cli.run("replay start q --dry-run --to", second).ok()).contains("deliver 2 messages");
        assertThat(cli.run("replay start q --from 60").failed(2)).contains("with a unit");
        assertThat(cli.run("log trim --yes --older-than 1M").failed(2)).contains("minutes or months");
        assertThat(cli.run("replay start q --no-keep-backlog").failed(2))
                .contains("1 message not in the log would be lost", "--yes");
        assertThat(cli.object("replay status q").getInt("replayStartCount")).isZero();
        cli.run("replay start q --no-keep-backlog --yes").ok();
        cli.run("replay cancel q").ok();
        assertThat(cli.run("consume q -n 4").ok()).isEqualTo("unlogged\na\nb\nc\n");

        cli.run("log trim --before", second).failed(2);
        assertThat(cli.run("log trim --yes --older-than 7d").ok()).isEqualTo("Trimmed 0 messages.\n");
        assertThat(cli.run("log trim --yes --before", second).ok()).isEqualTo("Trimmed 1 message.\n");
        assertThat(cli.run("log show").ok()).containsPattern("Messages: +2").contains("of 5 MB");
    }

    @Test
    void namesBodiesAndPropertiesArriveUnchanged(@TempDir Path directory) throws IOException {
        cli.run("queue create für/eu+1 --set maxRedelivery=3 --set owner=7").ok();
        cli.run("queue subscribe für/eu+1 text/>").ok();
        cli.run("publish --ttl 1m -p", "city=東京; type=bool", "text//../a b;c?d%", "@grüß")
                .ok();
        cli.run(
                        "publish text/bytes --file",
                        Files.write(directory.resolve("b"), new byte[] {0, -1, 10})
                                .toString())
                .ok();
        cli.pipe("\uFEFFone\r\n\r\n\033[2Jtwo", "publish text/lines").ok();

        assertThat(cli.run("queue browse für/eu+1").ok())
                .contains("\\u001b[2Jtwo")
                .doesNotContain("\033");
        JsonObject first = cli.object("consume für/eu+1 -n 1");
        assertThat(first.getString("destination")).isEqualTo("/TOPIC/text//../a b;c?d%");
        assertThat(first.getString("body")).isEqualTo("@grüß");
        assertThat(first.getInt("timeToLiveMillis")).isEqualTo(60_000);
        assertThat(first.getJsonObject("properties").getString("city")).isEqualTo("東京; type=bool");
        assertThat(cli.run("consume für/eu+1 -n 3").ok()).isEqualTo("AP8K\none\n\033[2Jtwo\n");
        cli.run("queue unsubscribe für/eu+1 text/>").ok();
        cli.run("publish text/late x").ok();
        assertThat(cli.run("consume für/eu+1 -n 1 --timeout 0s").failed(1)).contains("0 of 1");
    }

    @Test
    void failedOutputLosesNoMessageAndFailedInputNamesTheLine() throws IOException {
        cli.run("queue create piped").ok();
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThat(cli.run(new byte[] {'a', '\n', -28, '\n', 'c'}, closed, "publish -q piped")
                        .failed(1))
                .contains("line 2, with 1 published");
        assertThat(cli.run(new byte[0], closed, "consume piped").failed(1)).contains("Cannot write");
        assertThat(cli.object("consume piped -n 1").getInt("deliveryCount")).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void exportedLogIsPublishedAgainWithoutChange(@TempDir Path directory) throws IOException {
        useNewVpn("cli-export");
        cli.run("queue create q --set maxMsgSize=50000000").ok();
        cli.run("log create --quota 100").ok();
        String part = "{'bodyPart':'" + "AAEC".repeat(1_000_000) + "'}\r\n";
        String typed = "\uFEFF{'body':'grüß\\r\\n','properties':{'n':{'long':1},'f':{'float':'0.1'}},'priority':9}\r\n"
                + "{'bodyKind':'object','bodyLength':36000000}\r\n" + part.repeat(12)
                + "{'bodyKind':'map','body':{'c':{'char':'x'},'b':{'bytes':'AP8='}}}\r\n"
                + "{'bodyKind':'stream','body':[null,1.5],'deliveryMode':'Non-Persistent'}\r\n{}";
        assertThat(cli.pipe(typed.replace('\'', '"'), "publish --queue q --from -")
                        .ok())
                .isEqualTo("Published 5 messages.\n");
        Path file = directory.resolve("log.jsonl");

        assertThat(cli.run("log export --output", file.toString()).ok()).startsWith("Exported 5 messages");
        String last = cli.rows("queue browse q").get(4).getString("replicationGroupMsgId");
        cli.run("publish --from", file.toString()).ok();

        String logFields = "\"replicationGroupMsgId\":\"[^\"]+\",\"spooledTimeMillis\":\\d+,";
        String original = Files.readString(file).replaceAll(logFields, "");
        String copy = cli.run("log export --from", last).ok().replaceAll(logFields, "");
        assertThat(copy.equals(original)).as("the copies equal the originals").isTrue();
        assertThat(original.lines().findFirst().orElseThrow())
                .contains("{\"n\":{\"long\":\"1\"},\"f\":{\"float\":\"0.1\"}}", "grüß\\r\\n");
        assertThat(cli.run("log export --topic other/>").ok()).isEmpty();
        cli.run("queue purge q --yes").ok();
        cli.run("log trim --yes --older-than now").ok();
    }

    @Test
    void messageFileIsCheckedFirstAndPublishedUpToTheRejectedLine(@TempDir Path directory) throws IOException {
        cli.run("queue create filed").ok();
        String good = "{\"destination\":\"/QUEUE/filed\",\"properties\":{\"JMS_Reprise_DuplicateId\":\"1\"}}\n";
        Path file = Files.writeString(directory.resolve("m.jsonl"), good.repeat(1_001) + "{\"destination\":1}");

        assertThat(cli.run("publish --from", file.toString()).failed(2)).contains("line 1002", "destination");
        cli.pipe(good, "publish --from - --ttl 1m").failed(2);
        assertThat(cli.rows("queue browse filed")).isEmpty();
        assertThat(cli.pipe(good + good, "publish --from -").ok()).contains("Published 1 message", "dropped 1");
        String other = good.replace("\"1\"", "\"2\"");
        assertThat(cli.pipe(
                                other + other.replace("filed", "absent") + good.replace("\"1\"", "\"3\""),
                                "publish --from -")
                        .err())
                .contains("Stopped at line 2, with 1 published", "absent");
        assertThat(cli.rows("queue browse filed")).hasSize(2);
        cli.pipe("{\"destination\":\"/TOPIC/t\",\"deliveryMode\":\"Direct\"}", "publish --from -")
                .ok();
    }

    @Test
    void rejectedBatchOfLinesStillStopsAtTheLineThatFails() {
        cli.run("queue create small --set maxMsgSize=100").ok();

        assertThat(cli.pipe("a\nb\n" + "c".repeat(200) + "\nd\n", "publish -q small")
                        .failed(1))
                .contains("line 3, with 2 published");
        assertThat(cli.rows("queue browse small")).hasSize(2);
    }

    @Test
    void longListsArePagedAndDestructiveCommandsNeedConfirmation() {
        cli.run("queue create long").ok();
        cli.pipe("m\n".repeat(102), "publish -q long").ok();
        cli.run("publish -q long x -p k=v").ok();

        assertThat(cli.run("queue purge long").failed(2)).contains("103 messages", "--yes");
        cli.run("queue purge long --yes --selector", "").failed(2);
        cli.run("queue delete long").failed(2);
        assertThat(cli.run("queue browse long").err()).contains("first 100");
        assertThat(cli.rows("queue browse long -n 500")).hasSize(103).doesNotHaveDuplicates();
        assertThat(cli.run("queue purge long -y --selector k='v'").ok()).isEqualTo("Deleted 1 message.\n");
        cli.run("--yes queue delete long").ok();
        cli.run("queue show long").failed(5);
    }

    @Test
    void watchPrintsTheSnapshotAndThenUpdates() {
        cli.run("snapshot /cli/price").failed(5);
        cli.run("publish --retain /cli/price 142").ok();
        assertThat(cli.run("snapshot /cli/price").ok()).isEqualTo("142\n");
        assertThat(cli.run("snapshot").ok()).containsPattern("/cli/price .* 142");

        var out = new ByteArrayOutputStream();
        var watch = CompletableFuture.supplyAsync(() -> cli.run(new byte[0], out, "watch /cli/> -n 2"));
        eventually(() -> assertThat(out.size()).isPositive());
        cli.run("publish --retain /cli/price 143").ok();

        assertThat(watch.join().ok()).isEqualTo("SNAPSHOT    /cli/price  142\nUPDATE      /cli/price  143\n");
        assertThat(cli.run("snapshot /cli/price --history 2").ok()).isEqualTo("142\n143\n");
    }

    @Test
    void watchOfAMirrorPrintsDeletions() {
        cli.run("publish --retain /listed/tea 3.09").ok();
        cli.run("watch /listed/* --mirror --history 2").failed(2);

        var out = new ByteArrayOutputStream();
        var watch = CompletableFuture.supplyAsync(() -> cli.run(new byte[0], out, "watch /listed/* --mirror -n 2"));
        eventually(() -> assertThat(out.toByteArray()).asString().contains("SNAPSHOT"));
        Api.as("client").delete("rest/snapshot?subject=/listed/tea");

        assertThat(watch.join().ok()).isEqualTo("RESET\nSNAPSHOT    /listed/tea  3.09\nDELETED     /listed/tea\n");
    }

    @Test
    void definitionsArePlannedBeforeTheyChangeAnything() {
        useNewVpn("cli-definitions");
        cli.run("queue create kept --set maxRedelivery=77 --set egressEnabled=false")
                .ok();
        String edited = cli.run("definitions export").ok().replace("77", "78");
        cli.run("queue create extra").ok();
        cli.run("publish -q extra x").ok();

        assertThat(cli.pipe(edited, "definitions plan -").ok()).contains("maxRedelivery: 77 -> 78");
        assertThat(cli.pipe(edited, "definitions apply -").failed(2)).contains("1 to change");
        String partial = """
                {"definitionsVersion":2,"msgVpns":[{"msgVpnName":"cli-definitions","queues":[{"queueName":"kept","maxRedelivery":3}]}]}""";
        assertThat(cli.pipe(partial, "definitions apply -").out())
                .contains("maxRedelivery: 77 -> 3")
                .doesNotContain("egressEnabled");
        assertThat(cli.pipe(partial, "definitions apply - --on-conflict replace")
                        .out())
                .contains("maxRedelivery: 77 -> 3", "egressEnabled: false -> true", "returns to its default");
        Cli.Result asJson = cli.pipe(partial, "definitions apply - --on-conflict replace --json");
        assertThat(asJson.out()).isEmpty();
        assertThat(asJson.err()).contains("egressEnabled: false -> true", "--yes");
        assertThat(cli.pipe(edited, "definitions apply - --prune --yes").failed(1))
                .contains("extra");
        assertThat(cli.pipe(edited, "definitions apply - --prune --prune-messages --yes")
                        .ok())
                .contains("1 changed, 1 deleted", "deletes 1 message");
        assertThat(cli.run("definitions export").ok()).isEqualTo(edited);

        cli.run("publish -q kept x").ok();
        String shrunk =
                partial.replace("\"maxRedelivery\":3", "\"maxMsgSpoolBytes\":1,\"overflowPolicy\":\"discardOld\"");
        assertThat(cli.pipe(shrunk, "definitions apply -").failed(2)).contains("dead-letters 1 message");
        Cli.Result updated = cli.run(
                "queue update kept --set maxMsgSpoolBytes=1 --set overflowPolicy=discardOld --set deadMsgQueue= --set maxTtl=5 --set respectTtlEnabled=false");
        assertThat(updated.ok()).contains("Changed queue");
        assertThat(updated.err()).contains("deletes 1 message", "maxTtl has no effect");
    }

    @Test
    void updateChangesOnlyTheNamedSettings() {
        cli.run("queue create updated --set maxRedelivery=5").ok();

        assertThat(cli.run("queue update updated --set maxRedelivery=3").ok())
                .isEqualTo("Changed queue updated. maxRedelivery: 5 -> 3\n");
        assertThat(cli.run("queue update updated --set maxRedelivery=3").ok()).contains("already");
        assertThat(cli.object("queue show updated").getBoolean("egressEnabled")).isTrue();
        assertThat(cli.run("queue update updated --set maxRedelivery=many").failed(1))
                .contains("maxRedelivery");
        cli.run("queue update missing --set maxRedelivery=3").failed(5);
    }

    @Test
    void operatorPausesAndResumesABeanByItsClass() {
        Cli operator = new Cli("operator");
        eventually(() -> assertThat(operator.object("queue show payments").getInt("bindCount"))
                .isOne());

        assertThat(operator.run("bean pause PaymentBean").ok()).contains("PAUSED");
        assertThat(operator.run("bean list").ok()).containsPattern("PaymentBean#\\d+ +payments +PAUSED");
        operator.run("bean resume " + PaymentBean.class.getName()).ok();

        eventually(() -> assertThat(operator.run("bean list").ok())
                .contains("PaymentBean")
                .doesNotContain("PAUSED"));
        assertThat(operator.run("bean pause PaymentsBean").failed(5)).contains("Did you mean 'PaymentBean'?");
        new Cli("monitor").run("bean pause PaymentBean").failed(3);
    }

    @Test
    void clientsShowTheirRejectionsAndCanBeDisconnected() {
        cli.run("publish -q no-such-queue x").failed(5);
        assertThat(cli.run("client list --where clientUsername==admin").ok()).contains("admin@127.0.0.1");
        assertThat(cli.run("client show admin@127.0.0.1").ok()).containsPattern("REJECTION +MESSAGES\\n\\S+ +\\d");

        try (JMSContext amqp = new JmsConnectionFactory("client", SuiteUsers.password("client"), Listeners.uri("amqp"))
                .createContext()) {
            amqp.setClientID("cli-remote");
            amqp.start();
            assertThat(cli.run("client connections").ok()).containsPattern("amqp +\\S*cli-remote\\S* +client");
            Object id = cli.rows("client connections").stream()
                    .filter(row -> row.getString("clientName").contains("cli-remote"))
                    .findFirst()
                    .orElseThrow()
                    .getInt("connectionId");

            assertThat(cli.run("client disconnect " + id).failed(2)).contains("cli-remote", "--yes");
            cli.run("client disconnect --yes " + id).ok();

            eventually(() -> assertThat(cli.run("client connections").ok()).doesNotContain("cli-remote"));
        }
    }

    @Test
    void statusNamesASelectorThatMatchesNothing() {
        cli.run("queue create picky").ok();
        cli.run("publish -q picky x").ok();

        try (JMSContext amqp = new JmsConnectionFactory("admin", SuiteUsers.password("admin"), Listeners.uri("amqp"))
                .createContext()) {
            amqp.createConsumer(amqp.createQueue("picky"), "region = 'eu'");

            eventually(() -> assertThat(cli.run("status").out())
                    .containsPattern("picky +no-selector-match .*no active consumer's selector matches"));
            assertThat(cli.run("queue show picky").ok()).containsPattern("Condition: +no-selector-match");
        }
        cli.run("queue delete --yes picky").ok();
    }

    @Test
    void statusListsADurableSubscriptionInTrouble() {
        try (JMSContext amqp = new JmsConnectionFactory("admin", SuiteUsers.password("admin"), Listeners.uri("amqp"))
                .createContext()) {
            amqp.setClientID("absent");
            amqp.createDurableConsumer(amqp.createTopic("status/unread"), "unread")
                    .close();
            amqp.createProducer().send(amqp.createTopic("status/unread"), "x");

            eventually(() -> assertThat(cli.run("status").out()).containsPattern("unread\\S* +no-consumer "));
            amqp.unsubscribe("unread");
        }
    }

    @Test
    void rawOutputHasTheExactBytes() {
        byte[] binary = {0, -1, 10, 13};
        cli.run("queue create raw").ok();
        cli.run(binary, new ByteArrayOutputStream(), "publish -q raw --file -").ok();
        cli.run(binary, new ByteArrayOutputStream(), "publish --retain /raw/a --file -")
                .ok();
        cli.run("publish -q raw grüß").ok();
        cli.run("publish -q raw --content-type application/cloudevents+json", """
                {"specversion":"1.0","id":"1","source":"/s","type":"t","data":"x"}""")
                .ok();

        for (String command : List.of("consume raw -n 1", "snapshot /raw/a", "watch /raw/a -n 1")) {
            var out = new ByteArrayOutputStream();
            cli.run(new byte[0], out, command, "--raw").ok();
            assertThat(out.toByteArray()).as(command).isEqualTo(binary);
        }
        assertThat(cli.run("consume raw -n 2 --raw").ok()).isEqualTo("grüß\"x\"");
    }

    @Test
    void connectionProblemsGiveOneLineAndTheirOwnExitCode() {
        assertThat(new Cli("guest")
                        .with("REPRISE_PASSWORD", "mistyped")
                        .run("status")
                        .failed(3))
                .contains("wrong user name, password")
                .doesNotContain("mistyped");
        assertThat(new Cli("admin").with("REPRISE_PASSWORD", "").run("status").failed(2))
                .contains("REPRISE_PASSWORD");
        assertThat(new Cli("monitor").run("queue create denied").failed(3)).contains("Access denied", "role");
        assertThat(cli.run("publish t x --url 127.0.0.1:" + FreePort.any()).failed(4))
                .contains("Cannot reach");
        assertThat(cli.run("status --url " + SharedBroker.httpUri() + "/other").failed(4))
                .contains("Check the URL");
        assertThat(cli.run("queue").failed(2)).contains("reprise queue --help");
        for (String path : List.of("", "/reprise/", "/reprise/console/#/queues")) {
            assertThat(cli.rows("queue list --url " + SharedBroker.httpUri() + path))
                    .isNotEmpty();
        }
    }

    @Test
    @NeedsPosix
    void shippedLauncherWorksThroughALinkAndClosesItsConsumerWhenTerminated(@TempDir Path directory) throws Exception {
        Path installed = Files.createDirectory(directory.resolve("with space"));
        try (var zip =
                new ZipFile(Cli.DISTRIBUTION.resolve("reprise-server.zip").toFile())) {
            for (String name : List.of("reprise", "reprise-cli.jar")) {
                Files.copy(zip.getInputStream(zip.getEntry(name)), installed.resolve(name));
            }
        }
        Path link = Files.createSymbolicLink(directory.resolve("reprise"), installed.resolve("reprise"));
        cli.run("queue create launched").ok();
        cli.run("publish -q launched grüß").ok();
        var builder = new ProcessBuilder("sh", link.toString(), "consume", "launched").redirectErrorStream(true);
        builder.environment().putAll(cli.environment);

        Process process = builder.start();
        try {
            assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("grüß");
        } finally {
            process.destroy();
        }
        process.waitFor();

        eventually(() -> assertThat(cli.object("queue show launched").getInt("bindCount"))
                .isZero());
        assertThat(cli.run("completion").ok()).contains("complete -F", "--dry-run");
    }

    @Test
    @NeedsPosix
    void aPurgeOnATerminalLeavesWhatArrivesDuringItsQuestion() throws IOException {
        cli.run("queue create asked").ok();
        cli.pipe("a\nb", "publish -q asked").ok();

        String shown = answerOnTerminal("queue purge asked", () -> {
            cli.run("publish -q asked late").ok();
            return "y";
        });

        assertThat(shown).contains("This deletes 2 messages", "Deleted 2 messages");
        assertThat(cli.rows("queue browse asked"))
                .extracting(row -> row.getString("payloadPreview"))
                .containsExactly("late");
    }

    /** Runs the launcher on a pseudo-terminal, answers once it has asked, and returns what it shows. */
    private String answerOnTerminal(String command, Supplier<String> answer) throws IOException {
        var builder = new ProcessBuilder("script", "-qc", "sh \"$LAUNCHER\" " + command, "/dev/null");
        builder.environment().putAll(cli.environment);
        builder.environment()
                .put("LAUNCHER", Cli.DISTRIBUTION.resolve("server/reprise").toString());
        Process process = builder.redirectErrorStream(true).start();
        try (var keyboard = process.outputWriter(UTF_8)) {
            var shown = new ByteArrayOutputStream();
            while (!shown.toString(UTF_8).endsWith("[y/N]")) {
                int next = process.getInputStream().read();
                assertThat(next).as("the question after: %s", shown).isNotNegative();
                shown.write(next);
            }
            keyboard.write(answer.get() + "\n");
            keyboard.flush();
            process.getInputStream().transferTo(shown);
            return shown.toString(UTF_8);
        } finally {
            process.destroy();
        }
    }

    private void useNewVpn(String name) {
        cli.with("REPRISE_VPN", name)
                .pipe(
                        "{\"definitionsVersion\":1,\"msgVpns\":[{\"msgVpnName\":\"" + name + "\"}]}",
                        "definitions apply -")
                .ok();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(45)).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }
}
