package io.reprise.broker.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import io.reprise.broker.model.testing.NeedsPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests saved contexts against a server that records where each request went, and with which credentials. */
class ContextsTest {

    @RegisterExtension
    private final MockBroker broker = new MockBroker().answer("/", 204, request -> "");

    private final String url = broker.url();

    private Path home = Path.of("");
    private Path file = Path.of("");

    @BeforeEach
    void start(@TempDir Path directory) {
        home = directory;
        file = home.resolve(".config/reprise/contexts.json");
    }

    private static String describe(MockBroker.Request request) {
        String[] authorization = request.authorization().split(" ", 2);
        return request.uri().getPath().replaceFirst("/SEMP/.*/msgVpns/(.*)/queues", " $1 ")
                + (authorization[0].equals("Basic")
                        ? new String(Base64.getDecoder().decode(authorization[1]), UTF_8)
                        : authorization[1]);
    }

    /** Returns both output streams. Variables are given as names and values in turn. */
    private String run(int exitCode, String command, String... variables) {
        Map<String, String> environment = new HashMap<>(Map.of("HOME", home.toString()));
        for (int i = 0; i < variables.length; i += 2) {
            environment.put("REPRISE_" + variables[i], variables[i + 1]);
        }
        String output = MockBroker.runWith(environment, exitCode, command, "");
        assertThat(output).doesNotContain("s3cret");
        return output;
    }

    private void saveProduction() {
        run(
                0,
                "context save prod --with-secret --user ops --vpn shop --url " + url + "/prod",
                "PASSWORD",
                "s3cret ä\"");
    }

    @Test
    @NeedsPosix
    void savedContextIsUsedByNameOrAsTheDefault() throws IOException {
        saveProduction();
        run(0, "context save test --with-secret", "URL", url + "/test", "TOKEN", "s3cret-token");

        run(0, "queue list --context prod", "URL", url + "/other", "USER", "other", "TOKEN", "other");
        run(0, "queue list --vpn eu", "CONTEXT", "test");
        run(0, "context use prod");
        run(0, "queue list");
        run(0, "queue list", "VPN", "eu");

        assertThat(broker.requests())
                .map(ContextsTest::describe)
                .containsExactly(
                        "/prod shop ops:s3cret ä\"",
                        "/test eu s3cret-token",
                        "/prod shop ops:s3cret ä\"",
                        "/prod eu ops:s3cret ä\"");
        assertThat(run(0, "context list")).containsPattern("prod +yes .* ops +shop +password\\ntest +- .* token");
        assertThat(run(0, "context list --json")).contains("\"savedSecret\":\"token\"");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void secretIsSavedOnlyOnRequestAndDeletedWithItsContext() throws IOException {
        saveProduction();
        run(0, "context use prod");
        run(0, "context save test --user dev --url " + url + "/test", "PASSWORD", "s3cret");

        run(0, "context delete prod");

        assertThat(Files.readString(file)).contains("dev").doesNotContain("s3cret", "prod");
        assertThat(run(2, "queue list --context test")).contains("REPRISE_PASSWORD");
    }

    @Test
    void secretIsNeverSentToAnotherUrlOrForAnotherUser() {
        saveProduction();
        run(0, "context use prod");

        assertThat(run(2, "queue list --user ops --url " + url + "/other")).contains("No password");
        assertThat(run(2, "queue list --user ops --url " + url + "/other", "CONTEXT", "prod"))
                .contains("No password");
        assertThat(run(2, "queue list", "URL", url + "/other", "USER", "ops")).contains("No password");
        assertThat(run(2, "queue list --user dev")).contains("No password");
        assertThat(run(2, "queue list --context prod --url " + url)).contains("not both");
        assertThat(broker.requests()).isEmpty();
    }

    @Test
    void secretInAFileThatOthersCanReadIsRefused() throws IOException {
        saveProduction();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(run(2, "queue list --context prod")).contains("chmod 600");
    }

    @Test
    void misspeltDefaultIsReportedAndCanBeCorrected() throws IOException {
        saveProduction();
        run(0, "context use prod");
        Files.writeString(file, Files.readString(file).replace(": \"prod\"", ": \"Prod \""));

        assertThat(run(2, "context list")).contains("no context 'Prod '", "Did you mean 'prod'?");
        assertThat(run(2, "queue list")).contains("no context 'Prod '");
        run(0, "context use prod");
        run(0, "queue list");
    }

    @Test
    void fileSavedByAWindowsEditorIsRead() throws IOException {
        saveProduction();
        Files.writeString(file, Files.readString(file).replace("\n", "\r\n"), UTF_16);

        run(0, "queue list --context prod");

        assertThat(broker.requests()).map(ContextsTest::describe).containsExactly("/prod shop ops:s3cret ä\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"contexts":{"prod":{"url":"h","pasword":"s3cret"}}}              | Did you mean 'password'?
            {"contexts":{"prod":{"url":"h","password":123}}}                  | must be in quotation marks
            {"contexts":{"prod":{"password":"s3cret"}}}                       | has no "url"
            {"contexts":{"prod":{"url":"h","password":"s3cret","token":"t"}}} | Remove one
            {"contexts":{"prod":{"url":"h","password":"s3cret",}}}            | line 1
            {"contexts":["prod"]}                                             | must be a JSON object
            {"contexts":{"prod2":{"url":"h"}}}                                | Did you mean 'prod2'?
            """)
    void faultyFileIsReportedWithoutItsValues(String content, String message) throws IOException {
        saveProduction();
        Files.writeString(file, content);

        assertThat(run(2, "queue list --context prod")).contains(file.toString(), message);
    }
}
