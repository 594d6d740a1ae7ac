package io.reprise.broker.it.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.NeedsPosix;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code reprise configure} against a stand-in for WildFly's CLI that keeps the properties it is given. */
@NeedsPosix
class ConfigureCommandIT {
    private static final String PLAIN =
            "reprise.db.url=jdbc:mariadb://db/r?a=b\nreprise.db.user=jörg\nreprise.db.password=p#w \u00e4=1\nreprise.db.driver=/d.jar\n";

    @TempDir
    Path home = Path.of("");

    static Stream<byte[]> spellings() {
        return Stream.of(
                PLAIN.getBytes(UTF_8),
                ("\uFEFF" + PLAIN.replace("\n", "\r\n")).getBytes(UTF_8),
                ("\uFEFF" + PLAIN).getBytes(UTF_16LE),
                PLAIN.replace("user=jörg", "user = jörg \t\u00a0").getBytes(UTF_8),
                PLAIN.replace("user=jörg", "user: \"jörg\"").getBytes(UTF_8),
                PLAIN.replace("jdbc:", "jdbc\\:").replace("ö", "\\u00f6").getBytes(UTF_8),
                ("# note\n\n  " + PLAIN + "reprise.db.user=jörg").getBytes(UTF_8));
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void readsTheSameValuesFromEveryAcceptedFileFormat(byte[] content) throws IOException {
        configure(content).ok();

        Properties given = new Properties();
        try (InputStream in = Files.newInputStream(home.resolve("given"))) {
            given.load(in);
        }
        assertThat(given)
                .isEqualTo(Map.of(
                        "reprise.db.url",
                        "jdbc:mariadb://db/r?a=b",
                        "reprise.db.user",
                        "jörg",
                        "reprise.db.password",
                        "p#w ä=1",
                        "reprise.db.driver",
                        "/d.jar"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'reprise.db.password=secret '   | line 1: reprise.db.password ends with white space
            reprise.db.password="secret"    | line 1: reprise.db.password is in quotes
            reprise.db.password=secret\\\\x | line 1: reprise.db.password has a backslash
            reprise.db.url=a\\              | line 1: reprise.db.url ends with a backslash
            reprise.mod=replace             | line 1: no script reads the key reprise.mod
            reprise.db.user=other           | line 3: reprise.db.user already has another value
            secret                          | line 1: expected key=value
            mode=replace                    | line 1: the key does not start with
            REPRISE_MODE=replace            | line 1: the key does not start with
            \u00ef\u00bb\u00bfreprise.mode=replace | line 1: the key does not start with
            reprise.mdb.pool=8 # secret     | line 1: reprise.mdb.pool is followed by a comment
            reprise.db.password=secret # a  | line 1: reprise.db.password is followed by a comment
            reprise.db.password=secret\u200b | line 1: reprise.db.password has an invisible character
            reprise.db.password=\u00a0secret | line 1: reprise.db.password starts with white space
            """)
    void refusesAnAmbiguousLineWithoutShowingItsValue(String line, String cause) throws IOException {
        assertThat(configure((line + "\n" + PLAIN).getBytes(UTF_8)).failed(2))
                .contains(cause)
                .doesNotContain("secret");
        assertThat(home.resolve("given")).doesNotExist();
    }

    @Test
    void acceptsAnUnknownKeyIfAValueRefersToIt() throws IOException {
        configure(("home=/opt\n" + PLAIN.replace("/d.jar", "${home}/d.jar")).getBytes(UTF_8))
                .ok();

        assertThat(home.resolve("given")).content().contains("home=/opt");
    }

    @Test
    void refusesAMissingValueAndAnotherEncoding() throws IOException {
        assertThat(configure(PLAIN.replace("reprise.db.user", "#").getBytes(UTF_8))
                        .failed(2))
                .contains("no value for reprise.db.user");
        assertThat(configure(PLAIN.getBytes(ISO_8859_1)).failed(2)).contains("Save it as UTF-8");
    }

    private Cli.Result configure(byte[] content) throws IOException {
        Path cli = Files.createDirectories(home.resolve("bin")).resolve("jboss-cli.sh");
        Files.writeString(
                cli, "#!/bin/sh\nfor last; do :; done\ncp \"${last#--properties=}\" \"$(dirname \"$0\")/../given\"\n");
        Files.setPosixFilePermissions(cli, PosixFilePermissions.fromString("rwx------"));
        Path file = Files.write(home.resolve("reprise.properties"), content);
        Path script = Cli.DISTRIBUTION.resolve("server/offline/reprise-setup.cli");
        return new Cli()
                .with("JBOSS_HOME", home.toString())
                .run("configure", "--properties=" + file, script.toString());
    }
}
