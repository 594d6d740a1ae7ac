package io.reprise.broker.cli.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrownLossesTest {
    private static final String PRUNE = "definitions apply - --prune --prune-messages";
    private static final String UPDATE = "queue update q --set maxRedelivery=1";
    private static final int ANY = 999;

    @RegisterExtension
    final MockBroker broker = new MockBroker();

    private final AtomicInteger waiting = new AtomicInteger();
    private final List<String> questions = new ArrayList<>();

    @BeforeEach
    void holdMessages() {
        broker.answer("/reprise/SEMP/v2/config/definitions", this::status, this::plan)
                .answer("/reprise/SEMP/v2/config/msgVpns/default/definitions", this::status, this::plan)
                .answerSemp("config/msgVpns/default/queues/q", "{}")
                .answerSemp("monitor/msgVpns/default/restorePoints", "[]")
                .answer(
                        "/reprise/SEMP/v2/monitor/msgVpns/default/queues/q",
                        200,
                        request -> "{\"data\":{\"queueName\":\"q\",\"totalMsgCount\":" + waiting + "}}");
    }

    private static int limit(MockBroker.Request request) {
        Matcher limit =
                Pattern.compile("lossLimit=(\\d+)").matcher(request.uri().toString());
        return limit.find() ? Integer.parseInt(limit.group(1)) : ANY;
    }

    private int status(MockBroker.Request request) {
        return waiting.get() > limit(request) && !request.uri().toString().contains("dryRun=true") ? 412 : 200;
    }

    private String plan(MockBroker.Request request) {
        boolean grown = waiting.get() > limit(request);
        String loss = waiting.get() == 0 ? "" : "{'description':'Deletes " + waiting + " messages.'}";
        return "{'data':{'applied':false,'deleteCount':1,'losses':[%s],'lossLimit':'%d','lossesGrown':%b}}"
                .formatted(loss, grown ? ANY : waiting.get(), grown)
                .replace('\'', '"');
    }

    /** While the user reads each question, so many messages arrive. */
    private int run(String command, int arrivals, String... answers) {
        return broker.runFor(
                (question, isSecret) -> {
                    questions.add(question);
                    waiting.addAndGet(arrivals);
                    return answers[questions.size() - 1];
                },
                command,
                "{}");
    }

    private List<String> changes() {
        return broker.requests().stream()
                .filter(request -> !request.method().equals("GET") && status(request) == 200)
                .map(request -> request.uri().toString())
                .filter(uri -> !uri.contains("dryRun=true"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {PRUNE, UPDATE, "queue delete q"})
    void asksAgainIfMessagesArriveDuringTheQuestion(String command) {
        waiting.set(1);

        assertThat(run(command, 2, "y", "n")).isEqualTo(2);

        assertThat(questions.get(1)).contains("The losses have grown.", "3 messages");
        assertThat(changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {PRUNE, UPDATE, "queue delete q"})
    void aRunningSenderCausesOnlyOneMoreQuestion(String command) {
        waiting.set(1);

        assertThat(run(command, 2, "y", "y")).isZero();

        assertThat(questions).hasSize(2);
        assertThat(changes()).hasSize(1);
    }

    @Test
    void doesNotAskAgainIfTheLossesHaveShrunk() {
        waiting.set(5);

        assertThat(run(PRUNE, -1, "y")).isZero();

        assertThat(changes()).singleElement().asString().contains("lossLimit=5");
    }

    @Test
    void letsTheBrokerRefuseALateMessageIfThePlanDeletesNone() {
        assertThat(run(PRUNE, 0, "y")).isZero();

        assertThat(changes()).singleElement().asString().contains("lossLimit=0");
    }
}
