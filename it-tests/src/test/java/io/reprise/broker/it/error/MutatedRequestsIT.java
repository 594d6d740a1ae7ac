package io.reprise.broker.it.error;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.error.RawHttp.Reply;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiDocument;
import io.reprise.broker.it.fixture.ApiOperation;
import io.reprise.broker.it.fixture.BrokerState;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.fixture.OpenApiExampleFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes the HTTP API with random mutations of the OpenAPI document's examples. The only 5xx status allowed is a
 * deliberate 503. No response may expose internals, no rejected request may change state, and the server must be
 * healthy afterwards.
 */
@RunAsClient
@Tag("slow")
class MutatedRequestsIT extends ManagementSuite {
    private static final int BATCH = 100;

    /** The test stops early at this number of faults. */
    private static final int MAX_FAULTS = 40;

    private static final int OK = 200;

    /**
     * Matches class names and stack trace lines, but not the topic and connect "exceptions" of ACL profiles. Runs in
     * linear time.
     */
    private static final Pattern INTERNALS = Pattern.compile(
            "\\b\\w++(?:(?<=\\wException)(?<!TopicException|[cC]lientConnectException)|(?<=\\wError):)|at [\\w.$]+\\("
                    + "|\\b(?:org|io|com|java|jakarta)\\.[a-z]+\\.[\\w.]+[A-Z]|UT\\d{6}|RESTEASY\\d{6}|WFLY\\w+");

    private static final Pattern DETAIL = Pattern.compile("\"detail\":\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private final Set<String> earlierAlarms = new HashSet<>();
    private final TreeMap<Integer, Integer> statusCounts = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();
    private final RawHttp http = new RawHttp(Api.root().getHost(), Api.root().getPort());
    private int requests;
    private int compared;

    /** The shared server remembers the alarms of earlier suites, which rightly name what their beans threw. */
    @BeforeEach
    void noteEarlierAlarms() {
        for (boolean active : List.of(true, false)) {
            var alarms = as("monitor").get("SEMP/v2/monitor/alarms?count=100&where=active==" + active);
            assertThat(alarms.status()).isEqualTo(OK);
            DETAIL.matcher(alarms.text()).results().map(MatchResult::group).forEach(earlierAlarms::add);
        }
    }

    @AfterEach
    void clear() throws IOException {
        http.close();
        OpenApiExampleFixture.reset();
        OpenApiExampleFixture.clear();
    }

    @Test
    void mutatedRequestsFailCleanlyAndRejectedOnesChangeNothing() throws IOException {
        int total = Campaign.mutations();
        long seed = Campaign.seed();
        Campaign.log("mutated requests, seed " + seed);
        Random random = new Random(seed);
        List<ApiOperation> operations = ApiDocument.operations().stream()
                .filter(operation -> !operation.isStream())
                .toList();

        String verdict = "ended red";
        try {
            while (requests < total) {
                runBatch(batch(random, operations));
                assertThat(faults.size()).as(String.join("\n", faults)).isLessThan(MAX_FAULTS);
            }
            assertThat(faults).isEmpty();
            assertThat(as("monitor").get("health/ready").status()).isEqualTo(OK);
            assertThat(as("client")
                            .post("rest/v1/default/TOPIC/still/alive", "x")
                            .status())
                    .isEqualTo(OK);
            verdict = "green";
        } finally {
            Campaign.recordResult(
                    "mutated requests",
                    requests,
                    String.valueOf(seed),
                    verdict + ", " + faults.size() + " faults; answers by status " + statusCounts + ", " + compared
                            + " refused ones sent again between two exports that are equal");
        }
    }

    private List<MutatedRequest> batch(Random random, List<ApiOperation> operations) throws IOException {
        Map<String, String> values = OpenApiExampleFixture.reset();
        Mutations mutations = new Mutations(random, values);
        List<MutatedRequest> batch = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
            batch.add(mutations.of(operations.get(random.nextInt(operations.size()))));
        }
        return batch;
    }

    /**
     * Sends a batch, then repeats its rejected requests between two state captures. The accepted requests therefore do
     * not affect the comparison.
     */
    private void runBatch(List<MutatedRequest> batch) throws IOException {
        List<MutatedRequest> refused = new ArrayList<>();
        for (MutatedRequest request : batch) {
            Reply reply = sendAndCheck(request);
            requests++;
            statusCounts.merge(reply.status(), 1, Integer::sum);
            if (isRejection(reply)) {
                refused.add(request);
            }
        }
        OpenApiExampleFixture.reset();
        String before = BrokerState.read();
        List<MutatedRequest> accepted = new ArrayList<>();
        for (MutatedRequest request : refused) {
            if (!isRejection(sendAndCheck(request))) {
                accepted.add(request);
            }
        }
        if (accepted.isEmpty()) {
            assertThat(BrokerState.read()).as(refused.toString()).isEqualTo(before);
            compared += refused.size();
        }
    }

    private static boolean isRejection(Reply reply) {
        return reply.status() >= 400 || reply.status() == 0;
    }

    private Reply sendAndCheck(MutatedRequest request) throws IOException {
        Reply reply = http.send(request);
        if (reply.status() >= 500 && !isDeliberate(reply) && !request.isOutsideBrokerApplication()
                || exposesInternals(reply, request)) {
            faults.add(request + " answered by " + reply);
        }
        return reply;
    }

    /** Ignores matches that an error merely quotes from the request, such as {@code publishTopXcException}. */
    private boolean exposesInternals(Reply reply, MutatedRequest request) {
        String requestText = new String(request.bytes(), StandardCharsets.UTF_8);
        return INTERNALS
                .matcher(withoutActivations(withoutEarlierAlarms(withoutThreadDump(reply))))
                .results()
                .map(MatchResult::group)
                .anyMatch(found -> !requestText.contains(found));
    }

    /** The field {@code threads} of an administrator's diagnostics consists of stack traces. */
    private static String withoutThreadDump(Reply reply) {
        return reply.status() == 200 && reply.body().startsWith("{\"data\":{\"processorCount\":")
                ? reply.body().replaceFirst("\"threads\":\"(?:[^\"\\\\]++|\\\\.)*+\"", "")
                : reply.body();
    }

    private String withoutEarlierAlarms(String text) {
        return DETAIL.matcher(text).replaceAll(detail -> earlierAlarms.contains(detail.group()) ? "" : "$0");
    }

    /** Removes the class names of test beans, also of earlier suites, which are the names of activations and clients. */
    private static String withoutActivations(String text) {
        return text.replaceAll("io\\.reprise\\.broker\\.it\\.[\\w.]+", "");
    }

    private static boolean isDeliberate(Reply reply) {
        return reply.status() == 503 && !reply.header("Retry-After").isEmpty();
    }
}
