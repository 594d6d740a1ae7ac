package io.reprise.broker.it.error;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A recipe that provokes one error over HTTP, in a separate VPN with a queue {@code q}.
 *
 * @param code the expected error
 * @param setUp establishes the error's preconditions
 * @param request the request that is rejected
 * @param semp whether the response is a SEMP envelope instead of a problem document
 * @param text a part of the expected error message
 */
record ErrorCase(ErrorCode code, Runnable setUp, Supplier<ApiResponse> request, boolean semp, String text) {
    static final String VPN = "SEMP/v2/config/msgVpns/errors";
    private static final String QUEUE = VPN + "/queues/q";
    private static final String LOG = VPN + "/replayLogs/log";
    private static final String ACTION = "SEMP/v2/action/msgVpns/errors/queues/q/";
    private static final String SEND = "rest/v1/errors/";
    private static final String LARGE = "x".repeat(1_500_000);
    private static final String CONSUMERS = SEND + "QUEUE/q/consumers";

    /** The limit per user and VPN. */
    private static final int MAX_CONSUMERS = 100;

    private static final Runnable NO_SET_UP = () -> {};

    /** Returns a case for each error that requests alone can provoke. */
    static List<ErrorCase> all() {
        return List.of(
                semp(
                        ErrorCode.INVALID_PARAMETER,
                        NO_SET_UP,
                        () -> patch("{'maxBindCount':-1}"),
                        "maxBindCount = -1; allowed: 0–10000"),
                semp(
                        ErrorCode.MISSING_PARAMETER,
                        NO_SET_UP,
                        () -> admin("POST", VPN + "/queues", "{}"),
                        "queueName is missing"),
                semp(
                        ErrorCode.INVALID_TOPIC,
                        NO_SET_UP,
                        () -> admin(
                                "POST", QUEUE + "/subscriptions", "{'subscriptionTopic':'" + "a".repeat(251) + "'}"),
                        "250"),
                semp(ErrorCode.INVALID_SELECTOR, NO_SET_UP, () -> action("deleteMsgs", "{'selector':'a ='}"), "a ="),
                semp(
                        ErrorCode.NOT_FOUND,
                        NO_SET_UP,
                        () -> as("admin").get(VPN + "/queues/none"),
                        "queue 'none' of VPN 'errors' does not exist"),
                semp(
                        ErrorCode.ALREADY_EXISTS,
                        NO_SET_UP,
                        () -> admin("POST", VPN + "/queues", "{'queueName':'q'}"),
                        "queue 'q'"),
                semp(
                        ErrorCode.NOT_SUPPORTED,
                        NO_SET_UP,
                        () -> patch("{'deliveryCountEnabled':true}"),
                        "deliveryCountEnabled"),
                semp(
                        ErrorCode.NOT_ALLOWED,
                        NO_SET_UP,
                        () -> as("admin").delete("SEMP/v2/config/msgVpns/default"),
                        "'default'"),
                semp(
                        ErrorCode.VERSION_CONFLICT,
                        NO_SET_UP,
                        () -> as("admin").json("PATCH", QUEUE, "{'maxBindCount':3}", "If-Match", "\"0\""),
                        "queue 'q'"),
                semp(ErrorCode.PARSE_ERROR, NO_SET_UP, () -> patch("{"), "JSON"),
                semp(
                        ErrorCode.UNAUTHORIZED,
                        NO_SET_UP,
                        () -> Api.withCredentials("").get(QUEUE),
                        ""),
                semp(ErrorCode.ACCESS_DENIED, NO_SET_UP, () -> as("client").delete(QUEUE), ""),
                problem(ErrorCode.NO_SUCH_QUEUE, NO_SET_UP, () -> send("QUEUE/none", "x"), "queue 'none'"),
                problem(
                        ErrorCode.INGRESS_DISABLED,
                        () -> configureQueue("{'ingressEnabled':false,'rejectMsgToSenderOnDiscardBehavior':'always'}"),
                        () -> send("QUEUE/q", "x"),
                        "ingressEnabled"),
                problem(
                        ErrorCode.MESSAGE_TOO_BIG,
                        () -> configureQueue("{'maxMsgSize':1}"),
                        () -> send("QUEUE/q", "xx"),
                        "maxMsgSize"),
                problem(
                        ErrorCode.QUEUE_QUOTA_EXCEEDED,
                        () -> configureQueue("{'maxMsgSpoolUsage':1}"),
                        () -> send("QUEUE/q", LARGE),
                        "maxMsgSpoolUsage"),
                problem(
                        ErrorCode.VPN_QUOTA_EXCEEDED,
                        () -> ok(admin("PATCH", VPN, "{'maxMsgSpoolUsage':1}")),
                        () -> send("QUEUE/q", LARGE),
                        "maxMsgSpoolUsage of the VPN"),
                problem(
                        ErrorCode.LOW_PRIORITY_REJECTED,
                        () -> configureQueue("{'rejectLowPriorityMsgEnabled':true,'rejectLowPriorityMsgLimit':0}"),
                        () -> send("QUEUE/q", "x", "Solace-Priority", "1"),
                        "rejectLowPriorityMsgLimit"),
                problem(
                        ErrorCode.NO_SUBSCRIPTION_MATCH,
                        () -> ok(admin("PATCH", VPN, "{'rejectMsgToSenderOnNoSubscriptionMatchEnabled':true}")),
                        () -> send("TOPIC/nobody/listens", "x"),
                        "nobody/listens"),
                problem(
                        ErrorCode.PUBLISHER_SEQUENCE_BELOW_WINDOW,
                        () -> ok(sendWithSequence(5_000)),
                        () -> sendWithSequence(1),
                        "1"),
                problem(
                        ErrorCode.EGRESS_DISABLED,
                        () -> configureQueue("{'egressEnabled':false}"),
                        () -> createConsumer(),
                        "egressEnabled=false"),
                problem(
                        ErrorCode.MAX_BIND_COUNT_REACHED,
                        () -> configureQueue("{'maxBindCount':0}"),
                        () -> createConsumer(),
                        "maxBindCount=0"),
                problem(
                        ErrorCode.TOO_MANY_CONSUMERS,
                        () -> IntStream.range(0, MAX_CONSUMERS).forEach(i -> createConsumer()),
                        () -> createConsumer(),
                        "reprise.web.maxConsumersPerUser"),
                semp(ErrorCode.REPLAY_DISABLED, NO_SET_UP, () -> action("startReplay", "{}"), "replay"),
                semp(
                        ErrorCode.REPLAY_START_TIME_NOT_AVAILABLE,
                        ErrorCase::createLog,
                        () -> action("startReplay", "{'fromTime':1}"),
                        "1970-01-01T00:00:01Z"),
                semp(
                        ErrorCode.REPLAY_START_MESSAGE_UNAVAILABLE,
                        () -> {
                            ok(send("QUEUE/q", "before there was a log"));
                            createLog();
                        },
                        () -> action("copyMsgFromReplayLog", "{'replicationGroupMsgId':'" + firstMessage() + "'}"),
                        "a message that the log holds"),
                semp(
                        ErrorCode.REPLAY_NOT_EXCLUSIVE,
                        () -> {
                            createLog();
                            configureQueue("{'accessType':'non-exclusive','owner':'client'}");
                        },
                        () -> as("client").json("PUT", ACTION + "startReplay", "{}"),
                        "accessType"),
                semp(ErrorCode.REPLAY_NOT_RUNNING, NO_SET_UP, () -> action("cancelReplay", "{}"), "queue 'q'"));
    }

    /** Recreates the VPN and its queue in the state that every case expects. */
    static void createVpn() {
        deleteVpn();
        ok(admin("PUT", VPN, "{'closed':false}"));
        ok(admin("PUT", QUEUE, "{'ingressEnabled':true,'egressEnabled':true}"));
    }

    static void deleteVpn() {
        as("admin").delete(LOG);
        as("admin").delete(QUEUE);
        as("admin").delete(VPN);
    }

    private static ErrorCase semp(ErrorCode code, Runnable setUp, Supplier<ApiResponse> request, String text) {
        return new ErrorCase(code, setUp, request, true, text);
    }

    private static ErrorCase problem(ErrorCode code, Runnable setUp, Supplier<ApiResponse> request, String text) {
        return new ErrorCase(code, setUp, request, false, text);
    }

    private static void createLog() {
        ok(admin("PUT", LOG, "{'ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':1}"));
    }

    private static void configureQueue(String settings) {
        ok(patch(settings));
    }

    private static ApiResponse patch(String settings) {
        return admin("PATCH", QUEUE, settings);
    }

    private static ApiResponse action(String name, String body) {
        return admin("PUT", ACTION + name, body);
    }

    private static ApiResponse admin(String verb, String path, String body) {
        return as("admin").json(verb, path, body);
    }

    private static ApiResponse send(String destination, String text, String... headers) {
        return as("client").post(SEND + destination, text, headers);
    }

    private static ApiResponse sendWithSequence(long sequence) {
        return send(
                "QUEUE/q", "x", "Reprise-Publisher-Id", "p", "Reprise-Publisher-Sequence", String.valueOf(sequence));
    }

    private static ApiResponse createConsumer() {
        return admin("POST", CONSUMERS, "{}");
    }

    private static String firstMessage() {
        return as("admin")
                .get("SEMP/v2/monitor/msgVpns/errors/queues/q/msgs")
                .column("replicationGroupMsgId")
                .get(0);
    }

    private static ApiResponse ok(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response;
    }

    @Override
    public String toString() {
        return code.slug();
    }
}
