package io.reprise.broker.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import io.reprise.broker.cli.Reprise;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the options and estimates of a recovery, against a server that answers every unexpected request with 404. */
class RecoverCommandTest {

    @RegisterExtension
    private final MockBroker broker = new MockBroker().answerSemp("monitor/msgVpns/default/restorePoints/p", "{}");

    @Test
    void batchesCannotBeParallel() {
        assertThat(broker.run(2, "recover p --queue q --pause --yes --batch 2 --parallel"))
                .contains("only one of --batch and --parallel");
    }

    @Test
    void anEndpointMustRemain() {
        assertThat(broker.run(2, "recover p --queue q --without-queue q --dry-run"))
                .contains("leaves no endpoint to recover");
    }

    @Test
    void onlyAnApplicationsPointCanLeaveAQueueOut() {
        assertThat(broker.run(2, "restore-point create p --without-queue q")).contains("needs --application");
    }

    @Test
    void thePlanShowsTheEstimate() {
        broker.answerSemp(
                "action/msgVpns/default/previewRecovery", "{'endpoints':[],'warnings':[],'estimatedTime':3725}");

        assertThat(broker.run(0, "recover p --queue q --dry-run --batch 2"))
                .contains("The redo will take about 1h 2m.");
    }

    @Test
    void withoutWaitingItSaysWhyDeliveryHasNotResumed() {
        answerRecovery("'state':'redoing','reason':'Waiting for shop.war to start.'");

        assertThat(broker.run(0, "recover p --queue q --exec true --yes --no-wait"))
                .contains("Waiting for shop.war to start.", "Messages to redo: 3.")
                .doesNotContain("has resumed");
    }

    @Test
    void withoutWaitingItReportsARecoveryThatHasFailedAlready() {
        answerRecovery("'state':'failed','reason':'The log was trimmed.'");

        assertThat(broker.run(1, "recover p --queue q --exec true --yes --no-wait"))
                .contains("The log was trimmed.", "Delivery stays stopped.");
    }

    @ParameterizedTest
    @CsvSource({"--yes", "--yes --no-wait", "--yes --accept-gap"})
    void anIncompleteRecoveryFails(String options) {
        answerRecovery("'state':'incomplete','redoneMsgCount':1,'reason':'Each message is redone once.'");

        assertThat(broker.run(1, "recover p --queue q --exec true " + options)).contains("redone once");
    }

    @ParameterizedTest
    @CsvSource({"--yes, false", "--yes --no-drop-sends, true"})
    void sendsAreKeptOnlyOnRequest(String options, boolean keeps) {
        answerRecovery("'state':'complete'");

        broker.run(0, "recover p --queue q --exec true " + options);

        assertThat(broker.requests().stream().anyMatch(request -> request.body().contains("\"dropSends\":false")))
                .isEqualTo(keeps);
    }

    @Test
    void withYesThePlanIsShownOnceAfterTheStop() {
        answerRecovery("'state':'redoing','reason':''", 4);

        assertThat(broker.run(0, "recover p --queue q --exec true --no-wait --yes"))
                .containsOnlyOnce("TO REDO")
                .contains("Delivery has resumed. Messages to redo: 4.");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"3, 1", "4, 2"})
    void onATerminalThePlanIsRepeatedOnlyWhereItHasChanged(int countAfterStop, int tables) throws Exception {
        answerRecovery("'state':'redoing','reason':''", countAfterStop);
        var builder = new ProcessBuilder(
                "script",
                "-qec",
                "\"$JAVA\" " + Reprise.class.getName() + " recover p --queue q --exec true --no-wait",
                "/dev/null");
        builder.environment()
                .putAll(Map.of(
                        "JAVA",
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                        "CLASSPATH", System.getProperty("java.class.path"),
                        "REPRISE_URL", broker.url(),
                        "REPRISE_TOKEN", "t"));
        Process command = builder.redirectErrorStream(true).start();
        try (var keyboard = command.outputWriter()) {
            keyboard.write("y\n");
            keyboard.flush();

            String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(command.waitFor()).as(output).isZero();
            assertThat(output.lines())
                    .filteredOn(line -> line.contains("TO REDO"))
                    .hasSize(tables);
            assertThat(output).containsOnlyOnce("Timers will run.");
        } finally {
            command.destroyForcibly();
        }
    }

    private void answerRecovery(String afterRedo) {
        answerRecovery(afterRedo, 3);
    }

    /** The first plan has three messages to redo. */
    private void answerRecovery(String afterRedo, int countAfterStop) {
        String action = "/reprise/SEMP/v2/action/msgVpns/default/";
        AtomicInteger plans = new AtomicInteger();
        AtomicReference<String> status = new AtomicReference<>("'state':'stopped'");
        broker.answer(
                action + "previewRecovery",
                200,
                request -> data("'warnings':['Timers will run.'],'endpoints':[{'queueName':'q','matchingMsgCount':"
                        + (plans.getAndIncrement() == 0 ? 3 : countAfterStop) + "}]"));
        broker.answer(action + "recoveries", 200, request -> {
            if (request.uri().getPath().endsWith("/redo")) {
                status.set(afterRedo);
            }
            return data("'recoveryId':1," + status.get());
        });
    }

    private static String data(String fields) {
        return ("{'data':{" + fields + "}}").replace('\'', '"');
    }

    @Test
    void theListShowsTheRemainingTimeOrElseTheReason() {
        broker.answerSemp(
                "action/msgVpns/default/recoveries",
                "[{'remainingTime':90},{'remainingTime':0,'reason':'No consumer.'}]");

        assertThat(broker.run(0, "recovery list")).containsSubsequence("About 1m 30s left.", "No consumer.");
    }
}
