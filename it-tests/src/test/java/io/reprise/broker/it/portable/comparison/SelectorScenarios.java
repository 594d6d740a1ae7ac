package io.reprise.broker.it.portable.comparison;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;

/** Which selectors match one message. */
final class SelectorScenarios extends Scenarios {
    private static final String SELECTORS = """
            k = 'a' and i between 1 and 5
            k IN ('a', 'b') AND NOT flag = FALSE
            k LIKE '_' AND path LIKE 'a!_%' ESCAPE '!'
            quote = 'it''s'
            flag
            i = 5.0 AND i * 2 - 1 > 8 AND i % 2 = 1
            i = '5'
            digits = 5
            digits > 4
            i IN (4, 5)
            i / 2 = 2
            k <> 5
            k > 'A'
            k != 'b'
            k = "a"
            missing IS NULL
            missing <> 'a'
            NOT (missing = 'a')
            missing NOT IN ('a')
            missing NOT LIKE 'a'
            missing = NULL
            1 = 1
            JMSPriority = 4 AND JMSType = 'order' AND JMSCorrelationID = 'c'
            JMSDeliveryMode = 'PERSISTENT' AND JMSTimestamp > 0 AND JMSMessageID LIKE 'ID:%'
            JMSXGroupID = 'g'
            JMSExpiration = 0
            AMQPriority = 4
            convert_string_expressions:digits = 5
            k =
            """;

    @Override
    void run() {
        SELECTORS.lines().forEach(selector -> observe("selector " + selector, () -> matches(selector)));
        observe("blank selector", () -> matches(" "));
        observe("selector with 1,000 alternatives", () -> matches("k = 'another value' OR ".repeat(999) + "k = 'a'"));
        observe("selector of 200,000 characters", () -> matches(ofLength(200_000)));
        observe("selector of 300,000 characters", () -> matches(ofLength(300_000)));
        for (int length : new int[] {3_900, 5_000}) {
            observe("subscription with a selector of " + length + " characters", () -> {
                JMSConsumer subscriber = context.createConsumer(news, "marker OR " + ofLength(length));
                context.createProducer()
                        .setProperty("k", "a")
                        .send(news, "a")
                        .setProperty("k", "b")
                        .send(news, "b");
                return readAll(subscriber, news);
            });
        }
    }

    private static String ofLength(int characters) {
        return "k IN (" + "'1234567',".repeat(characters / 10) + "'a')";
    }

    private boolean matches(String selector) throws JMSException {
        context.createProducer()
                .setJMSType("order")
                .setJMSCorrelationID("c")
                .setProperty("JMSXGroupID", "g")
                .setProperty("k", "a")
                .setProperty("i", 5)
                .setProperty("digits", "5")
                .setProperty("flag", true)
                .setProperty("path", "a_b")
                .setProperty("quote", "it's")
                .send(work, "m");
        return context.createBrowser(work, selector).getEnumeration().hasMoreElements();
    }
}
