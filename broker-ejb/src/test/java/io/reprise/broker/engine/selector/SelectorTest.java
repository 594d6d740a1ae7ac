package io.reprise.broker.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.artemis.CoreFilter;
import io.reprise.broker.model.topic.TopicName;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks selector expressions against the results that Jakarta Messaging 3.1 §3.8 requires. */
class SelectorTest {
    private static final Message MESSAGE = Message.to(TopicName.of("t"))
            .deliveryMode(DeliveryMode.PERSISTENT)
            .priority(7)
            .messageId("ID:1")
            .senderTimestampMillis(1_700_000_000_000L)
            .correlationId("c1")
            .type("car")
            .property("n", 5)
            .property("l", 5L)
            .property("by", (byte) 3)
            .property("sh", (short) 7)
            .property("d", 5.5d)
            .property("f", 2.5f)
            .property("b", true)
            .property("s", "abc")
            .property("pct", "50%_x")
            .property("q", "it's")
            .property("big", 9_007_199_254_740_993L)
            .property("JMSXGroupID", "g")
            .property("JMSXGroupSeq", 2)
            .build();
    private static final ArrivedMessage ARRIVED = new ArrivedMessage(MESSAGE, 0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            # prefixes
            convert_string_expressions:n = '5' AND '5.5' = d AND f = '2.5' AND b = 'true' | true
            convert_string_expressions:n BETWEEN '4' AND '10' AND s > 'ab' | true
            convert_string_expressions:s = 5 OR s <> 5 OR n = '6' | false
            convert_string_expressions:no_convert_string_expressions:n = '5' | false
            hyphenated_props:n-l IS NULL AND n - l = 0 AND "n" = 5 | true
            no_hyphenated_props:n-l = 0 | true
            (b) AND (hyphenated_props: convert_string_expressions:not-set IS NULL AND n = '5') | true
            # comparison of numbers
            n = 5 | true
            n <> 5 | false
            n = 5.0 | true
            l = n | true
            by = 3 AND sh = 7 | true
            d > 5 | true
            d >= 5.5 AND f < 3 | true
            n <= 4 | false
            big = 9007199254740993 | true
            big > 9007199254740992 | true
            n = 5E0 | true
            n = 0x5 | true
            5 = n | true
            # strings and booleans
            s = 'abc' | true
            s <> 'abd' | true
            q = 'it''s' | true
            s = 'ABC' | false
            b | true
            NOT b | false
            b = TRUE | true
            b <> true | false
            # keywords in any case, identifiers as they are
            n = 5 and s = 'abc' Or false | true
            N = 5 | false
            # unlike types are never equal, nor ordered
            s = 5 | false
            s < 5 | false
            n = '5' | false
            b = 1 | false
            # unknown: neither true nor false
            missing = 1 | false
            NOT (missing = 1) | false
            missing <> 1 | false
            NOT missing | false
            missing > 1 OR n = 5 | true
            missing > 1 AND n = 5 | false
            NOT (missing > 1 AND n = 6) | true
            NOT (missing > 1 OR n = 6) | false
            NOT (missing > 1 OR n = 5) | false
            missing BETWEEN 1 AND 2 | false
            missing NOT BETWEEN 1 AND 2 | false
            n BETWEEN missing AND 9 | false
            missing + 1 = 1 | false
            missing + 1 IS NULL | true
            # null
            missing IS NULL | true
            missing IS NOT NULL | false
            n IS NULL | false
            n IS NOT NULL | true
            # like
            s LIKE 'a%' | true
            s LIKE 'a_c' | true
            s LIKE 'a_' | false
            s NOT LIKE 'b%' | true
            s LIKE '%' | true
            s LIKE '' | false
            s LIKE 'a.c' | false
            pct LIKE '50\\%\\_%' ESCAPE '\\' | true
            pct LIKE '50!%!_x' ESCAPE '!' | true
            s LIKE 'a!%' ESCAPE '!' | false
            missing LIKE 'a%' | false
            missing NOT LIKE 'a%' | false
            n LIKE '5' | false
            NOT n LIKE '5' | true
            NOT missing LIKE '5' | false
            q LIKE '%''s' | true
            s LIKE '%%b%' AND s LIKE '__%_' AND (s NOT LIKE '____%') | true
            s LIKE '%bc' AND NOT s NOT LIKE 'ab%' | true
            JMSType LIKE 'c%' AND JMSMessageID LIKE 'ID:_' | true
            # in
            s IN ('a', 'abc') | true
            s IN ('a') | false
            s NOT IN ('a') | true
            missing IN ('a') | false
            missing NOT IN ('a') | false
            n IN ('5') | false
            # between
            n BETWEEN 1 AND 5 | true
            n BETWEEN 5 AND 1 | false
            n NOT BETWEEN 1 AND 5 | false
            n NOT BETWEEN 6 AND 9 | true
            # arithmetic
            n + 1 = 6 | true
            n * 2 - 1 = 9 | true
            (n + 1) * 2 = 12 | true
            n / 2.0 = 2.5 | true
            d - f = 3 | true
            -n = -5 | true
            +n = 5 | true
            s * 2 = 4 | false
            n / 0 = 1 | false
            # what stands alone
            TRUE | true
            FALSE | false
            s | false
            n | false
            # precedence
            n = 6 AND b OR s = 'abc' | true
            n = 6 AND (b OR s = 'abc') | false
            NOT n = 6 AND b | true
            NOT n = 5 OR b | true
            NOT s = 'abd' | true
            NOT n > 5 | true
            NOT n BETWEEN 6 AND 9 AND b | true
            NOT n BETWEEN 5 AND 9 AND b | false
            NOT s LIKE 'b%' AND NOT NOT n = 5 | true
            NOT s IN ('x', 'abc') OR NOT (n = 5 AND NOT b) | true
            NOT s IS NOT NULL | false
            (NOT n = 6) AND (NOT (NOT b) OR n = 1) | true
            NOT missing = 1 OR n = 6 | false
            # header fields
            JMSDeliveryMode = 'PERSISTENT' | true
            JMSPriority = 7 | true
            JMSPriority > 7 | false
            JMSMessageID = 'ID:1' | true
            JMSTimestamp > 1600000000000 | true
            JMSCorrelationID = 'c1' | true
            JMSType = 'car' AND n > 4 | true
            JMSXGroupID = 'g' AND JMSXGroupSeq = 2 | true
            JMSXDeliveryCount = 3 | true
            # an unknown right operand
            x = y | false
            x <> y | false
            s <> y | false
            NOT (s = y) | false
            NOT (n > y) | false
            # every comparison of unlike types is false
            s <> 5 | false
            NOT (s = 5) | true
            b <> 'true' | false
            s NOT BETWEEN 1 AND 2 | false
            s < q OR s > q | false
            s * 2 = 4 OR b | true
            # so are IN, LIKE, NOT IN and NOT LIKE of a value that is not a string
            n IN ('5') OR n LIKE '5' | false
            n NOT IN ('a') | false
            b NOT IN ('a') | false
            NOT (d IN ('a')) | true
            n NOT LIKE 'a%' | false
            NOT (b NOT LIKE 'a%') | true
            JMSPriority NOT IN ('a') | false
            n NOT IN ('a') OR b | true
            # Java's literals and numeric promotion
            n/2 = 2 AND -n/2 = -2 | true
            f / 2 = 1.25 | true
            NOT (n / 0 = 1) | false
            n = 5d AND f = 2.5F AND l = 5L AND n + 3 = 010 AND d = .55e1 AND n = 5. | true
            n > -9223372036854775808 | true
            big - 1 = 9007199254740992 | true
            # extensions
            n % 2 = 1 AND s + 'd' = 'abcd' | true
            "n" = 5 /* comment */ AND "a-b" IS NULL | true
            # identifiers
            größe IS NULL AND xpath IS NULL | true
            $a IS NULL AND _a IS NULL | true
            """)
    void evaluatesAsTheStandardRequires(String selector, boolean expected) {
        assertThat(Selector.compile(selector).matches(ARRIVED, 3)).isEqualTo(expected);
    }

    @Test
    void headerFieldsThatAMessageLacksAreNull() {
        Message bare = Message.to(TopicName.of("t"))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .build();

        assertThat(Selector.compile("JMSMessageID IS NULL AND JMSCorrelationID IS NULL AND JMSType IS NULL")
                        .matches(new ArrivedMessage(bare, 0), 1))
                .isTrue();
        assertThat(Selector.compile("JMSDeliveryMode = 'NON_PERSISTENT' AND JMSPriority = 4")
                        .matches(new ArrivedMessage(bare, 0), 1))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            n = | column 3
            n == 5 | column 4
            n != 5 | column 3
            (n = 5 | column 6
            n = 5) | column 6
            n = 5 AND | column 9
            s = 'abc | column
            s LIKE 5 | column 8
            n IN (5) | column 7
            XPATH '//a' | column 1: XPATH
            n = 1 AND JMSDestination = 'q' | column 11: a selector may not name JMSDestination
            convert_strings:n = 5 | column 16
            s > 'a' | cannot be compared
            n = NULL | cannot be compared
            TRUE = 0 | cannot be compared
            b > FALSE | cannot be compared
            s LIKE 'ab' ESCAPE 'ab' | one character
            s LIKE 'ab!' ESCAPE '!' | ends with its escape
            n + s LIKE 'ab' | column 7: LIKE needs a name alone before it
            1 | boolean
            'a' | boolean
            between = 1 | column 1
            NOT n = | column 7
            NOT (n = 1)) | column 12
            """)
    void invalidSelectorIsRejectedWithTextPositionAndReason(String selector, String reason) {
        assertThatThrownBy(() -> Selector.compile(selector)).isInstanceOfSatisfying(BrokerException.class, refused -> {
            assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_SELECTOR);
            assertThat(refused).hasMessageStartingWith("selector \"" + selector + "\"");
            assertThat(refused).hasMessageContaining(reason);
        });
    }

    /**
     * LIKE must not backtrack exponentially. Selectors run on the VPN's only commit thread, so a slow one would stall the whole
     * VPN.
     */
    @Test
    @Timeout(10)
    void manyWildcardsOverALongTextAreEvaluatedQuickly() {
        Message message =
                Message.to(TopicName.of("t")).property("s", "a".repeat(10_000)).build();

        assertThat(Selector.compile("s LIKE '" + "%a".repeat(50) + "%b'").matches(new ArrivedMessage(message, 0), 1))
                .isFalse();
        assertThat(Selector.compile("s LIKE '" + "%a".repeat(50) + "%'").matches(new ArrivedMessage(message, 0), 1))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "NOT ", "- ", "+", "-"})
    void nestingBeyondTheLimitIsRefusedByName(String nesting) {
        String text = nesting.repeat((SelectorParser.MAX_LENGTH - 10) / nesting.length()) + "n = 5";

        assertThatThrownBy(() -> Selector.compile(text)).hasMessageContaining("nested more than 200 deep");
    }

    /** The last line end decides which pairs of minus signs begin a comment. */
    @Tag("bench")
    @ParameterizedTest
    @ValueSource(strings = {"-", "--\n", "- ", "-1"})
    void aSelectorFullOfMinusSignsIsParsedInLinearTime(String part) {
        String signs = part.repeat(240_000 / part.length());
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long startNanos = threads.getCurrentThreadCpuTime();

        for (String text : List.of(signs, "n = " + signs + "5", "\nn = " + signs + "5", "n = " + signs + "\n5")) {
            try {
                Selector.compile(CoreFilter.toSelector(text));
            } catch (BrokerException refused) {
                assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_SELECTOR);
            }
        }

        assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - startNanos))
                .isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void nestingUpToTheLimitIsEvaluatedAndIndexed() {
        Selector selector = Selector.compile(
                "(JMSCorrelationID = 'a' OR ".repeat(200) + "JMSCorrelationID = 'b'" + ")".repeat(200));

        assertThat(selector.requiredIds()).containsExactlyInAnyOrder("a", "b");
        assertThat(Selector.compile("(n = 7 OR ".repeat(200) + "n = 5" + ")".repeat(200))
                        .matches(ARRIVED, 1))
                .isTrue();
    }

    @Test
    void twoMinusSignsBeginACommentOnlyBeforeALineEnd() {
        assertThat(Selector.compile("n = 1 -- one\n + 2--2").matches(ARRIVED, 1))
                .isTrue();
    }

    /** Otherwise each level of nesting would double the work. */
    @Test
    void betweenEvaluatesItsValueOnce() {
        List<String> read = new ArrayList<>();

        SelectorParser.parse("(".repeat(10) + "n" + " BETWEEN 0 AND 9) + 0".repeat(10) + " = 1")
                .evaluate(name -> read.add(name) ? 5 : null);

        assertThat(read).containsExactly("n");
    }

    @Test
    void overlongSelectorIsRejected() {
        String text = "n = 5 OR ".repeat(SelectorParser.MAX_LENGTH / 9) + "n = 12345";

        assertThatThrownBy(() -> Selector.compile(text))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("allowed 250000")
                .message()
                .hasSizeLessThan(2_000);
    }

    @Test
    void chainsOfTheGreatestLengthAreEvaluated() {
        int terms = SelectorParser.MAX_LENGTH / 10 - 1;

        assertThat(Selector.compile("n = 77 OR ".repeat(terms) + "n = 5").matches(ARRIVED, 1))
                .isTrue();
        assertThat(Selector.compile("n = 5 AND ".repeat(terms) + "n = 5").matches(ARRIVED, 1))
                .isTrue();
    }

    @Test
    void aChainOfCorrelationIdsUsesTheIndex() {
        Set<String> ids = IntStream.range(0, 4_000)
                .mapToObj("Camel-0123456789ABCDE-%016X"::formatted)
                .collect(Collectors.toSet());

        Selector selector = Selector.compile("JMSCorrelationID='" + String.join("' OR JMSCorrelationID='", ids) + "'");

        assertThat(selector.requiredIds()).isEqualTo(ids);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+1", "*1", "=TRUE", " IS NULL"})
    void aCalculationThatWouldOverflowTheStackIsRejected(String step) {
        assertThatThrownBy(() -> Selector.compile("n" + step.repeat(20_000) + " = n"))
                .hasMessageContaining("more than 4000 calculations");
    }

    @Test
    void theLongestSumIsEvaluated() {
        String text = "1" + "+1".repeat(4_000) + " > n";

        assertThat(Selector.compile(text).matches(ARRIVED, 1)).isTrue();
    }
}
