package io.reprise.broker.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code If-Match} and {@code If-None-Match} [RFC 9110 §13.1] on every operation of the OpenAPI document. */
class ConditionalRequestsTest {
    private static final String IF_MATCH = "If-Match";
    private static final String IF_NONE_MATCH = "If-None-Match";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final ExampleFixture fixture = new ExampleFixture(server);

    @BeforeEach
    void createExampleObjects() {
        fixture.create();
    }

    @Test
    @Tag("slow")
    void malformedOrUndocumentedPreconditionsAreRejected() {
        for (ExampleRequest request : operations().toList()) {
            List<Object> before = fixture.brokerState();
            for (String header : List.of(IF_MATCH, IF_NONE_MATCH)) {
                boolean documented = request.parameters("header").contains(header);

                TestResponse wellFormed = call(request, header, "\"no-such-version\"");
                TestResponse malformed = call(request, header, "abc");

                assertThat(malformed.status()).as(request + malformed.text()).isEqualTo(400);
                assertThat(malformed.text()).as(request.id()).contains("header " + header + ": abc; allowed: ");
                if (!documented) {
                    assertThat(wellFormed.status())
                            .as(request + wellFormed.text())
                            .isEqualTo(400);
                    assertThat(wellFormed.text())
                            .as(request.id())
                            .contains("header " + header)
                            .contains("allowed: ");
                    assertThat(fixture.brokerState()).as(request.id()).isEqualTo(before);
                }
            }
            fixture.create();
        }
    }

    @Test
    void operationsOnASingleObjectAcceptPreconditions() {
        assertThat(conditional().map(ExampleRequest::id))
                .contains(
                        "getMsgVpn",
                        "deleteMsgVpnQueue",
                        "updateMsgVpnTopicEndpoint",
                        "replaceMsgVpnQueueSubscription",
                        "deleteMsgVpnReplayLogTopicFilterSubscription",
                        "deleteMsgVpnAclProfilePublishTopicException",
                        "updateMsgVpnClientUsername",
                        "replaceMsgVpnRestDeliveryPointRestConsumer")
                .hasSizeGreaterThan(60);
        assertThat(conditional().flatMap(request -> request.parameters("header").stream()))
                .filteredOn(header -> header.startsWith("If-"))
                .containsOnly(IF_MATCH, IF_NONE_MATCH);
    }

    @Test
    void preconditionsOfAReadFollowRfc9110() {
        for (ExampleRequest request : conditional("GET").toList()) {
            String tag = call(request).header("ETag");
            if (tag.isEmpty()) {
                assertThat(call(request, IF_NONE_MATCH, "\"1\"").status()).isEqualTo(200);
                assertThat(call(request, IF_MATCH, "*").status()).isEqualTo(200);
                assertNotModified(request, call(request, IF_NONE_MATCH, "*"), tag);
                assertPreconditionFailed(request, call(request, IF_MATCH, "\"1\""));
                assertPreconditionFailed(request, call(request, IF_MATCH, "\"none\""));
                continue;
            }
            assertThat(tag).as(request.id()).matches("\"[^\"]+\"");
            assertNotModified(request, call(request, IF_NONE_MATCH, tag), tag);
            assertNotModified(request, call(request, IF_NONE_MATCH, "W/" + tag), tag);
            assertNotModified(request, call(request, IF_NONE_MATCH, "\"a,b\" , W/" + tag), tag);
            assertNotModified(request, call(request, IF_NONE_MATCH, "\"a\"", IF_NONE_MATCH, tag), tag);
            assertNotModified(request, call(request, IF_NONE_MATCH, "*"), tag);
            assertThat(call(request, IF_NONE_MATCH, nonMatchingTags(tag)).status())
                    .isEqualTo(200);
            assertThat(call(request, IF_MATCH, "\"a\",," + tag).status()).isEqualTo(200);
            assertThat(call(request, IF_MATCH, "\"a\"", IF_MATCH, tag).status()).isEqualTo(200);
            assertThat(call(request, IF_MATCH, "*").status()).isEqualTo(200);
            assertPreconditionFailed(request, call(request, IF_MATCH, "W/" + tag));
            assertPreconditionFailed(request, call(request, IF_MATCH, "\"*\""));
            assertPreconditionFailed(request, call(request, IF_MATCH, nonMatchingTags(tag)));
        }
    }

    @Test
    void preconditionsOfAChangeFollowRfc9110() {
        for (ExampleRequest request : conditional("PUT", "PATCH", "DELETE").toList()) {
            String tag = server.as("admin").get(pathOf(request)).header("ETag");
            List<Object> before = fixture.brokerState();

            assertPreconditionFailed(request, call(request, IF_NONE_MATCH, "*"));
            assertPreconditionFailed(request, call(request, IF_MATCH, "\"*\""));
            assertPreconditionFailed(request, call(request, IF_MATCH, "\"none\""));
            if (!tag.isEmpty()) {
                assertPreconditionFailed(request, call(request, IF_MATCH, "W/" + tag));
                assertPreconditionFailed(request, call(request, IF_MATCH, nonMatchingTags(tag)));
                assertPreconditionFailed(request, call(request, IF_NONE_MATCH, tag));
                assertPreconditionFailed(request, call(request, IF_NONE_MATCH, "\"a\", W/" + tag));
                assertPreconditionFailed(request, call(request, IF_NONE_MATCH, "\"a\"", IF_NONE_MATCH, tag));
                assertPreconditionFailed(request, call(request, IF_MATCH, tag, IF_NONE_MATCH, tag));
            }
            assertThat(fixture.brokerState()).as(request.id()).isEqualTo(before);

            TestResponse accepted = tag.isEmpty()
                    ? call(request, IF_MATCH, "*", IF_NONE_MATCH, "\"a\"")
                    : call(request, IF_MATCH, "\"a\" ,\t" + tag, IF_NONE_MATCH, "\"a\"");
            assertThat(accepted.status()).as(request + accepted.text()).isEqualTo(200);
            fixture.create();
        }
    }

    @Test
    void putOfAMissingObjectFailsWithIfMatchAndSucceedsWithIfNoneMatch() {
        for (ExampleRequest request : conditional("PUT").toList()) {
            if (conditional("DELETE").noneMatch(other -> other.path().equals(request.path()))) {
                continue;
            }
            TestResponse deleted = server.as("admin").delete(request.path());
            assertThat(deleted.status()).as(request + deleted.text()).isEqualTo(200);
            List<Object> before = fixture.brokerState();

            assertPreconditionFailed(request, call(request, IF_MATCH, "*"));
            assertPreconditionFailed(request, call(request, IF_MATCH, "\"1\""));
            assertThat(fixture.brokerState()).as(request.id()).isEqualTo(before);

            TestResponse created = call(request, IF_NONE_MATCH, "*");
            assertThat(created.status()).as(request + created.text()).isEqualTo(200);
            fixture.create();
        }
    }

    private static Stream<ExampleRequest> operations() {
        return ExampleRequest.all().stream().filter(request -> !request.isStream());
    }

    private static Stream<ExampleRequest> conditional(String... verbs) {
        return operations()
                .filter(request -> request.parameters("header").contains(IF_MATCH)
                        || request.parameters("header").contains(IF_NONE_MATCH))
                .filter(request -> verbs.length == 0 || List.of(verbs).contains(request.verb()));
    }

    private static String pathOf(ExampleRequest request) {
        return request.path().replaceFirst("\\?.*", "");
    }

    private TestResponse call(ExampleRequest request, String... headers) {
        return server.as("admin").json(request.verb(), request.path(), request.body(), headers);
    }

    /** Returns a list of ETags that do not match {@code tag}, although each contains its value as a substring. */
    private static String nonMatchingTags(String tag) {
        String value = tag.substring(1, tag.length() - 1);
        return "\"x" + value + "\", \"x," + value + "\", \"" + value + ",x\"";
    }

    private static void assertNotModified(ExampleRequest request, TestResponse answer, String tag) {
        assertThat(answer.status()).as(request + answer.text()).isEqualTo(304);
        assertThat(answer.text()).as(request.id()).isEmpty();
        assertThat(answer.header("ETag")).as(request.id()).isEqualTo(tag);
    }

    private static void assertPreconditionFailed(ExampleRequest request, TestResponse answer) {
        assertThat(answer.status()).as(request + answer.text()).isEqualTo(412);
        assertThat(answer.sempError()).as(request.id()).isEqualTo("89 NOT_ALLOWED");
        assertThat(answer.sempDescription()).as(request.id()).contains("If-");
    }
}
