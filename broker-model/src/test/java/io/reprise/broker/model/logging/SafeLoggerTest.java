package io.reprise.broker.model.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.spi.management.Events;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

class SafeLoggerTest {
    private static final String NAME = "q\r\nERROR forged\033[2J";
    private static final String ESCAPED = "q\\r\\nERROR forged\\u001b[2J";

    private static String logged(Class<?> category, Runnable action) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(out, new SimpleFormatter());
        Logger logger = Logger.getLogger(category.getName());
        logger.addHandler(handler);
        try {
            action.run();
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }
        return out.toString(UTF_8);
    }

    @Test
    void escapesANameInAnEvent() {
        assertThat(logged(Events.class, () -> new Events().record(EventCode.values()[0], "default", 1, NAME)))
                .contains(ESCAPED);
    }

    @Test
    void escapesMessagesCausesAndSuppressedExceptions() {
        Exception cause = new IOException(NAME);
        Exception thrown = new IllegalStateException("outer", cause);
        thrown.addSuppressed(new IllegalArgumentException(NAME));
        cause.addSuppressed(thrown);

        String text = logged(
                SafeLoggerTest.class,
                () -> SafeLogger.of(SafeLoggerTest.class).log(System.Logger.Level.WARNING, "queue " + NAME, thrown));

        assertThat(text)
                .contains("queue " + ESCAPED, "IOException: " + ESCAPED, "IllegalArgumentException: " + ESCAPED)
                .doesNotContain("\033");
    }
}
