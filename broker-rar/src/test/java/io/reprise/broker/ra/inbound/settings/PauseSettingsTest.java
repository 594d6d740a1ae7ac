package io.reprise.broker.ra.inbound.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import jakarta.resource.spi.InvalidPropertyException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PauseSettingsTest {
    private static final String PROPERTY = "reprise.outageExceptions";

    private static final class MailDown extends IOException {
        private static final long serialVersionUID = 1L;
    }

    @AfterEach
    void clearSystemProperty() {
        System.clearProperty(PROPERTY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.io.IOException",
                " java.io.IOException.class,",
                "java.sql.SQLException\n java.lang.Exception",
                "io.reprise.broker.ra.inbound.settings.PauseSettingsTest.MailDown",
                "io.reprise.broker.ra.inbound.settings.PauseSettingsTest$MailDown"
            })
    void acceptsTheUsualSpellings(String names) throws Exception {
        assertThat(parse(names).match(List.of(new MailDown()))).isPresent();
        assertThat(parse(names).match(List.of(new AssertionError()))).isEmpty();
        assertThat(parse(names).unknownTo(getClass().getClassLoader())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"IOException", "java.net.*", ","})
    void refusesWhatCouldNeverMatch(String names) {
        assertThatThrownBy(() -> parse(names))
                .hasMessageContaining("outageExceptions = '" + names + "': allowed: fully qualified");
    }

    @Test
    void findsNamesThatAreNoExceptions() throws Exception {
        assertThat(parse("java.io.IoException, java.io.File")
                        .unknownTo(getClass().getClassLoader()))
                .hasSize(2);
    }

    @Test
    void invalidSystemPropertyIsNamedUnlessTheBeanReplacesIt() throws Exception {
        System.setProperty(PROPERTY, "oops");

        assertThatThrownBy(() -> parse("")).hasMessageContaining("system property " + PROPERTY + " = 'oops'");
        assertThat(parse("none").names()).isEmpty();
    }

    @Test
    void theReferencePageListsTheSystemProperties() {
        MarkdownTable table = new MarkdownTable("Property", "Allowed", "Default", "Meaning");
        ActivationParser.SERVER_WIDE.forEach(property -> table.row(
                "`" + RawActivationProperties.systemPropertyOf(property) + "`",
                property.allowed(),
                property.defaultText().contains(" ") ? property.defaultText() : "`" + property.defaultText() + "`",
                "For beans without `" + property.key() + "`. " + property.text()));

        CheckedInDocument.named("reference/system-properties.md").assertSectionEquals("Beans", table);
    }

    private static ExceptionNames parse(String names) throws InvalidPropertyException {
        return ActivationParser.parse(Map.of("destination", "q", "outageExceptions", names))
                .pause()
                .outageExceptions();
    }
}
