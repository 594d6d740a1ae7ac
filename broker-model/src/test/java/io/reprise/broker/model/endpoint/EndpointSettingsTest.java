package io.reprise.broker.model.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeProblem;
import io.reprise.broker.model.settings.InvalidSettingsException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointSettingsTest {
    private static final EndpointSettings QUEUE = EndpointSettings.defaults(EndpointKind.QUEUE);
    private static final EndpointSettings TOPIC_ENDPOINT = EndpointSettings.defaults(EndpointKind.TOPIC_ENDPOINT);

    @Test
    void queueHasTheDocumentedDefaults() {
        Map<String, Object> expected = new LinkedHashMap<>();
        expected.put("accessType", "exclusive");
        expected.put("permission", "no-access");
        expected.put("owner", "");
        expected.put("ingressEnabled", true);
        expected.put("egressEnabled", true);
        expected.put("maxMsgSpoolUsage", 5000L);
        expected.put("maxMsgSpoolBytes", 0L);
        expected.put("maxMsgSize", 10_000_000L);
        expected.put("maxBindCount", 1000L);
        expected.put("maxDeliveredUnackedMsgsPerFlow", 10_000L);
        expected.put("prefetch", 0L);
        expected.put("maxRedelivery", 0L);
        expected.put("redeliveryEnabled", true);
        expected.put("maxRedeliveryCount", 0L);
        expected.put("redeliveryDelayEnabled", false);
        expected.put("redeliveryDelayInitialInterval", 1000L);
        expected.put("redeliveryDelayMaxInterval", 64_000L);
        expected.put("redeliveryDelayMultiplier", 200L);
        expected.put("deliveryDelay", 0L);
        expected.put("maxTtl", 0L);
        expected.put("defaultTtl", 0L);
        expected.put("respectTtlEnabled", true);
        expected.put("deadMsgQueue", "#DEAD_MSG_QUEUE");
        expected.put("expiryMsgQueue", "#deadMsgQueue");
        expected.put("countLostDeliveries", true);
        expected.put("respectDmqEligibleEnabled", false);
        expected.put("rejectMsgToSenderOnDiscardBehavior", "always");
        expected.put("rejectLowPriorityMsgEnabled", false);
        expected.put("rejectLowPriorityMsgLimit", 0L);
        expected.put("respectMsgPriorityEnabled", false);
        expected.put("overflowPolicy", "reject");
        expected.put("partitionCount", 0L);
        expected.put("groupOrderEnabled", true);
        expected.put("lastValueKey", "");
        expected.put("selector", "");
        expected.put("maxMsgAge", 0L);
        expected.put("redeliveryDelayOrderEnabled", true);

        assertThat(QUEUE.toMap()).containsExactlyEntriesOf(expected);
    }

    @Test
    void topicEndpointUsesItsOwnNamesAndDefaults() {
        assertThat(TOPIC_ENDPOINT.toMap())
                .contains(
                        entry("maxSpoolUsage", 5000L),
                        entry("maxBindCount", 1L),
                        entry("rejectMsgToSenderOnDiscardBehavior", "always"))
                .doesNotContainKeys("maxMsgSpoolUsage", "partitionCount");
        assertThat(TOPIC_ENDPOINT
                        .with(Map.of("rejectMsgToSenderOnDiscardBehavior", "when-topic-endpoint-enabled"))
                        .rejectMsgToSender())
                .isEqualTo(RejectToSender.WHEN_ENABLED);
        assertThatThrownBy(() -> TOPIC_ENDPOINT.with(Map.of("maxMsgSpoolUsage", 1)))
                .hasMessageContaining("maxMsgSpoolUsage = 1; allowed: only attributes of a topic endpoint");
        assertThatThrownBy(
                        () -> TOPIC_ENDPOINT.with(Map.of("rejectMsgToSenderOnDiscardBehavior", "when-queue-enabled")))
                .hasMessageContaining("allowed: never, when-topic-endpoint-enabled, always");
    }

    @Test
    void bothKindsHaveASelector() {
        assertThat(TOPIC_ENDPOINT.with(Map.of("selector", "a = 1")).selector()).isEqualTo("a = 1");
        assertThat(QUEUE.with(Map.of("selector", "a = 1")).selector()).isEqualTo("a = 1");
    }

    @Test
    void exactQuotaAppliesUntilTheOneInMegabytesIsSet() {
        EndpointSettings exact = QUEUE.with(Map.of("maxMsgSpoolBytes", 900));

        assertThat(exact.maxSpoolBytes()).isEqualTo(900);
        assertThat(exact.with(Map.of("maxMsgSpoolUsage", 2)).maxSpoolBytes()).isEqualTo(2_000_000);
        assertThat(exact.with(EndpointAttributes.MAX_SPOOL_USAGE, 2L).maxSpoolBytes())
                .isEqualTo(2_000_000);
    }

    @Test
    void accessorsReturnTypedValues() {
        EndpointSettings settings = QUEUE.with(Map.of(
                "accessType",
                "non-exclusive",
                "permission",
                "consume",
                "owner",
                "anna",
                "maxMsgSpoolUsage",
                7,
                "maxMsgSize",
                30_000_000,
                "maxTtl",
                60,
                "rejectLowPriorityMsgLimit",
                4_294_967_295L));

        assertThat(settings.accessType()).isEqualTo(AccessType.NON_EXCLUSIVE);
        assertThat(settings.permission().includes(Permission.READ_ONLY)).isTrue();
        assertThat(settings.permission().includes(Permission.DELETE)).isFalse();
        assertThat(settings.owner()).isEqualTo("anna");
        assertThat(settings.maxSpoolBytes()).isEqualTo(7_000_000);
        assertThat(settings.maxMsgSizeBytes()).isEqualTo(30_000_000);
        assertThat(settings.maxTtl()).isEqualTo(Duration.ofMinutes(1));
        assertThat(settings.rejectLowPriorityMsgLimit()).isEqualTo(4_294_967_295L);
        assertThat(settings.deadMsgQueue()).contains(EndpointName.DEAD_MESSAGE_QUEUE);
        assertThat(settings.prefetch()).isEqualTo(Prefetch.INHERIT);
        assertThat(settings.isLastValueQueue()).isFalse();
        assertThat(QUEUE.with(Map.of("maxMsgSpoolUsage", 0)).isLastValueQueue()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void settingsRoundTripThroughJson(EndpointKind kind) {
        EndpointSettings settings = EndpointSettings.clientCreated(kind);

        assertThat(EndpointSettings.defaults(kind).with(settings.toMap())).isEqualTo(settings);
    }

    @Test
    void changeDoesNotAffectTheOriginalOrOtherAttributes() {
        EndpointSettings changed = QUEUE.with(EndpointAttributes.MAX_BIND_COUNT, 5L);

        assertThat(changed.maxBindCount()).isEqualTo(5);
        assertThat(QUEUE.maxBindCount()).isEqualTo(1000);
        assertThat(changed.with(EndpointAttributes.MAX_BIND_COUNT, 1000L)).isEqualTo(QUEUE);
    }

    @Test
    void reportsAllProblemsTogetherWithNameValueAndAllowedRange() {
        Map<String, Object> change = new LinkedHashMap<>();
        change.put("maxBindCount", 10_001);
        change.put("ingressEnabled", "yes");
        change.put("maxMsgSize", null);
        change.put("colour", "red");
        change.put("maxTtl", 10);

        assertThatThrownBy(() -> QUEUE.with(change))
                .isInstanceOfSatisfying(InvalidSettingsException.class, e -> {
                    assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMETER);
                    assertThat(e.problems())
                            .extracting(AttributeProblem::attribute)
                            .containsExactly("maxBindCount", "ingressEnabled", "maxMsgSize", "colour");
                })
                .hasMessage("settings of a queue: maxBindCount = 10001; allowed: 0–10000"
                        + " | ingressEnabled = 'yes'; allowed: true, false"
                        + " | maxMsgSize = null; allowed: 0–2000000000 bytes"
                        + " | colour = 'red'; allowed: only attributes of a queue");
    }

    @Test
    void acceptsOnlyWholeNumbersOfAnyJavaType() {
        for (Number five : new Number[] {5, 5L, (short) 5, BigInteger.valueOf(5), new BigDecimal("5.0")}) {
            assertThat(QUEUE.with(Map.of("maxBindCount", five)).maxBindCount()).isEqualTo(5);
        }
        for (Object other : new Object[] {5.5, "5", Double.NaN, new BigInteger("99999999999999999999"), true, -1}) {
            assertThatThrownBy(() -> QUEUE.with(Map.of("maxBindCount", other)))
                    .isInstanceOf(InvalidSettingsException.class);
        }
    }

    @Test
    void rejectsValuesOutOfRange() {
        assertThatThrownBy(() -> QUEUE.with(Map.of("partitionCount", 1001)))
                .isInstanceOfSatisfying(
                        InvalidSettingsException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMETER));
        assertThatThrownBy(() -> QUEUE.with(Map.of("deadMsgQueue", "a*"))).hasMessageContaining("a queue name");
        assertThatThrownBy(() -> QUEUE.with(Map.of("prefetch", "some"))).hasMessageContaining("none, 0–1000000");
    }

    @Test
    void unsupportedAttributesAreAcceptedOnlyAtTheirDefault() {
        assertThat(QUEUE.with(Map.of(
                        "consumerAckPropagationEnabled",
                        true,
                        "partitionRebalanceDelay",
                        5,
                        "eventBindCountThreshold",
                        Map.of("setPercent", 80, "clearPercent", 60))))
                .isEqualTo(QUEUE);
        assertThatThrownBy(() -> QUEUE.with(Map.of("deliveryCountEnabled", true)))
                .isInstanceOfSatisfying(
                        InvalidSettingsException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_SUPPORTED))
                .hasMessageContaining("deliveryCountEnabled");
        assertThatThrownBy(() -> TOPIC_ENDPOINT.with(Map.of("partitionRebalanceDelay", 5)))
                .hasMessageContaining("only attributes of a topic endpoint");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 256})
    void redeliveryViewRoundTripsToTheSameDeliveryLimit(long maxRedelivery) {
        Map<String, Object> view = Map.of(
                "redeliveryEnabled", RedeliveryView.enabled(maxRedelivery),
                "maxRedeliveryCount", RedeliveryView.count(maxRedelivery));

        for (long current : new long[] {0, 1, 7}) {
            assertThat(deliveryLimitAfter(current, view)).isEqualTo(maxRedelivery);
        }
    }

    @Test
    void redeliveryViewChangesOnlyTheGivenAttributes() {
        assertThat(deliveryLimitAfter(7, Map.of())).isEqualTo(7);
        assertThat(deliveryLimitAfter(7, Map.of("redeliveryEnabled", true))).isEqualTo(7);
        assertThat(deliveryLimitAfter(7, Map.of("redeliveryEnabled", false))).isEqualTo(1);
        assertThat(deliveryLimitAfter(1, Map.of("redeliveryEnabled", true))).isZero();
        assertThat(deliveryLimitAfter(7, Map.of("maxRedeliveryCount", 0))).isZero();
        assertThat(deliveryLimitAfter(1, Map.of("maxRedeliveryCount", 0))).isEqualTo(1);
        assertThat(deliveryLimitAfter(0, Map.of("maxRedeliveryCount", 4))).isEqualTo(5);
    }

    @Test
    void contradictoryRedeliveryAttributesAreRejected() {
        assertThatThrownBy(() -> QUEUE.with(Map.of("redeliveryEnabled", false, "maxRedeliveryCount", 3)))
                .hasMessageContaining("maxRedeliveryCount = 3; allowed: 0 with redeliveryEnabled = false");
        assertThatThrownBy(() -> QUEUE.with(Map.of("maxRedelivery", 0, "redeliveryEnabled", false)))
                .hasMessageContaining(
                        "maxRedelivery = 0; allowed: 1, as implied by redeliveryEnabled and maxRedeliveryCount");
    }

    @Test
    void prefetchIsInheritedUnlessSetToANumberOrNone() {
        assertThat(QUEUE.with(Map.of("prefetch", "none")).prefetch()).isEqualTo(Prefetch.NONE);
        assertThat(Prefetch.INHERIT.over(Prefetch.INHERIT).ahead(EndpointKind.QUEUE))
                .isEqualTo(5);
        assertThat(Prefetch.INHERIT.over(Prefetch.INHERIT).ahead(EndpointKind.TOPIC_ENDPOINT))
                .isEqualTo(64);
        assertThat(Prefetch.INHERIT.over(new Prefetch(7)).ahead(EndpointKind.QUEUE))
                .isEqualTo(7);
        assertThat(Prefetch.NONE.over(new Prefetch(7)).ahead(EndpointKind.QUEUE))
                .isZero();
        assertThat(new Prefetch(9).over(Prefetch.NONE).ahead(EndpointKind.QUEUE))
                .isEqualTo(9);
    }

    @Test
    void documentIsCurrent() {
        CheckedInDocument.named("reference/settings.md").assertSectionEquals("Queues and topic endpoints", section());
    }

    private static long deliveryLimitAfter(long current, Map<String, Object> change) {
        return RedeliveryView.applyChange(current, change, Collections.emptyList());
    }

    private static String section() {
        MarkdownTable table = new MarkdownTable("Attribute", "Allowed", "Default", "Topic endpoint", "Meaning");
        for (EndpointAttribute<?> attribute : EndpointAttributes.ALL) {
            addRow(table, attribute);
        }
        return "The column *Topic endpoint* shows where topic endpoints differ from queues.\n\n"
                + table.withLast(
                        "Rarely changed on endpoints",
                        "maxMsgSpoolBytes",
                        "maxBindCount",
                        "maxDeliveredUnackedMsgsPerFlow",
                        "prefetch",
                        "countLostDeliveries",
                        "respectDmqEligibleEnabled",
                        "rejectLowPriorityMsgEnabled",
                        "rejectLowPriorityMsgLimit");
    }

    private static <T> void addRow(MarkdownTable table, EndpointAttribute<T> attribute) {
        Attribute<T> onQueues = attribute.on(EndpointKind.QUEUE);
        Attribute<T> onTopicEndpoints = attribute.on(EndpointKind.TOPIC_ENDPOINT);
        table.row(
                "`" + attribute + "`",
                Objects.requireNonNull(onQueues == null ? onTopicEndpoints : onQueues)
                        .allowed(),
                onQueues == null ? "none" : formatDefault(onQueues),
                onTopicEndpoints == null ? "none" : difference(onTopicEndpoints, onQueues),
                attribute.text());
    }

    private static <T> String difference(Attribute<T> onTopicEndpoints, @Nullable Attribute<T> onQueues) {
        if (onQueues == null) {
            return "default " + formatDefault(onTopicEndpoints);
        }
        StringBuilder text = new StringBuilder();
        if (!onTopicEndpoints.name().equals(onQueues.name())) {
            text.append("`").append(onTopicEndpoints.name()).append("` ");
        }
        if (!onTopicEndpoints.allowed().equals(onQueues.allowed())) {
            text.append(onTopicEndpoints.allowed()).append("; ");
        }
        if (!formatDefault(onTopicEndpoints).equals(formatDefault(onQueues))) {
            text.append("default ").append(formatDefault(onTopicEndpoints));
        }
        return text.toString().strip().replaceFirst(";$", "");
    }

    private static <T> String formatDefault(Attribute<T> attribute) {
        Object json = attribute.write(attribute.defaultValue());
        return json.equals("") ? "`\"\"`" : "`" + json + "`";
    }
}
