package io.reprise.broker.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.reprise.broker.model.testing.NeedsPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NeedsPosix
class PasswordFilesTest {
    private final List<String> warnings = new ArrayList<>();
    private Path folder = Path.of("");

    @TempDir
    Path home = Path.of("");

    @BeforeEach
    void createFolder() throws IOException {
        folder = Files.createDirectories(home.resolve("standalone/configuration"));
        chmod(Files.createDirectory(folder.resolve("history")), "rwxr-xr-x");
        chmod(folder, "rwxr-xr-x");
    }

    @ParameterizedTest
    @CsvSource({"rwxr-xr-x, rwx------, rw-------", "rwxrwxr-x, rwxrwx---, rw-r-----"})
    void onlyThoseWhoCanRunTheServerReadAnyCopy(String before, String after, String ofFiles) throws IOException {
        chmod(folder, before);
        List<Path> copies = List.of(copy("standalone.xml"), copy("history/v1.xml"), copy("before upgrade.bak"));

        restrict();

        assertThat(mode(folder)).isEqualTo(after);
        assertThat(copies).allSatisfy(file -> assertThat(mode(file)).isEqualTo(ofFiles));
        assertThat(warnings).isEmpty();
    }

    @Test
    void fileBehindALinkIsReportedAndLeftAlone() throws IOException {
        Path outside = copy("../shared.xml");
        Files.createSymbolicLink(folder.resolve("standalone.xml"), outside);

        restrict();

        assertThat(mode(outside)).isEqualTo("rw-r--r--");
        assertThat(warnings).singleElement().asString().contains("shared.xml");
    }

    @Test
    void rootDoesNotLockOutTheServersUser() throws IOException {
        assumeTrue(Files.getOwner(folder).getName().equals("root"), "only root can give files away");
        Path file = copy("standalone.xml");
        Files.setAttribute(Files.createDirectory(folder.resolveSibling("data")), "unix:uid", 185);

        restrict();
        assertThat(mode(folder)).isEqualTo("rwxr-xr-x");
        assertThat(warnings).singleElement().asString().contains("belongs to root");

        Files.setAttribute(folder, "unix:uid", 185);
        restrict();
        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(185);
        assertThat(mode(file)).isEqualTo("rw-------");
    }

    private void restrict() {
        new PasswordFiles(warnings::add).restrictConfiguration(new WildFly(home));
    }

    private Path copy(String name) throws IOException {
        return chmod(Files.writeString(folder.resolve(name), "<server xmlns='urn:jboss:domain:20.0'/>"), "rw-r--r--");
    }

    private static Path chmod(Path file, String mode) throws IOException {
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
