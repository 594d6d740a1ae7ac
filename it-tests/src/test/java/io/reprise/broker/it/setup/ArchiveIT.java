package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.documentation.MarkdownPage;
import io.reprise.broker.model.testing.NeedsPosix;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contents of the distribution archive. {@link DistributionIT} installs from it. */
@NeedsPosix
class ArchiveIT {
    private static final List<Library> LIBRARIES = new ArrayList<>();
    private static final Set<LocalDateTime> ENTRY_TIMES = new HashSet<>();
    private static Path root = Path.of("");

    private record Library(String name, String sha256, boolean hasNotice) {}

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException, NoSuchAlgorithmException {
        root = new UnpackedArchive(folder).folder();
        scan(Files.readAllBytes(UnpackedArchive.file()));
    }

    @Test
    void hasTheScriptsTheDashboardAndTheLicences() {
        assertThat(List.of(
                        "offline/reprise-setup.cli",
                        "docs/installation.md",
                        "monitoring/reprise-alerts.yml",
                        "monitoring/reprise-dashboard.json",
                        "licenses/Apache-2.0.txt",
                        "licenses/LGPL-2.1.txt",
                        "licenses/uplot/LICENSE",
                        "licenses/slf4j-api/LICENSE.txt"))
                .allSatisfy(file -> assertThat(root.resolve(file)).isNotEmptyFile());
    }

    @Test
    void eachLauncherHasTheLineEndingsOfItsSystem() {
        assertThat(root.resolve("reprise")).content().startsWith("#!/bin/sh\n").doesNotContain("\r");
        assertThat(root.resolve("reprise.cmd"))
                .content()
                .startsWith("@echo off\r\n")
                .doesNotContainPattern("[^\r]\n");
    }

    @Test
    void hasTheNoticesOfEveryLibrary() throws IOException {
        try (Stream<Path> folders = Files.list(root.resolve("licenses"))) {
            List<String> unpacked =
                    folders.map(path -> path.getFileName() + "-").toList();

            assertThat(LIBRARIES)
                    .filteredOn(Library::hasNotice)
                    .isNotEmpty()
                    .as("broker-ear/pom.xml unpacks the notices")
                    .allMatch(library -> unpacked.stream().anyMatch(library.name()::contains));
        }
    }

    @Test
    void billOfMaterialsListsEveryLibrary() throws IOException {
        JsonNode bill =
                new ObjectMapper().readTree(root.resolve("reprise.cdx.json").toFile());
        List<String> hashes = bill.findValuesAsText("content");

        assertThat(bill.at("/metadata/component/version").asText())
                .isEqualTo(BuildInfo.current().version());
        assertThat(LIBRARIES).isNotEmpty().allMatch(library -> hashes.contains(library.sha256()));
        assertThat(bill.findValuesAsText("purl"))
                .doesNotHaveDuplicates()
                .anyMatch(purl -> purl.startsWith("pkg:maven/org.flywaydb/flyway-core@"))
                .anyMatch(purl -> purl.startsWith("pkg:maven/info.picocli/picocli@"));
    }

    @Test
    void comesWithItsChecksum() throws IOException, NoSuchAlgorithmException {
        Path archive = UnpackedArchive.file();

        assertThat(Path.of(archive + ".sha256"))
                .hasContent(sha256(Files.readAllBytes(archive)) + "  " + archive.getFileName());
    }

    /** {@code .ci/check-release} compares two whole builds. */
    @Test
    void noEntryRecordsTheTimeOfTheBuild() {
        assertThat(ENTRY_TIMES).as("Ant's fixed time and Maven's").hasSizeBetween(1, 2);
    }

    @Test
    void everyLinkOfTheManualLeadsToAFileInTheArchive() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.filter(
                            file -> file.toString().endsWith(".md") && !file.startsWith(root.resolve("licenses"))))
                    .contains(root.resolve("docs/testing.md"))
                    .flatMap(page -> new MarkdownPage(page).brokenLinks())
                    .as("dead links; broker-ear/pom.xml copies the files that the manual links to")
                    .isEmpty();
        }
    }

    /** Descends into the archives that the build creates. Every other jar is a library. */
    private static void scan(byte[] archive) throws IOException, NoSuchAlgorithmException {
        try (var zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                ENTRY_TIMES.add(entry.getTimeLocal());
                if (entry.getName().matches(".*(broker-[^/]*|reprise-cli)\\.[ejrw]ar")) {
                    scan(zip.readAllBytes());
                } else if (entry.getName().endsWith(".jar")) {
                    byte[] jar = zip.readAllBytes();
                    LIBRARIES.add(new Library(entry.getName(), sha256(jar), hasNotice(jar)));
                }
            }
        }
    }

    private static boolean hasNotice(byte[] jar) throws IOException {
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().matches("META-INF/(.*/)?(LICENSE|NOTICE).*")) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String sha256(byte[] content) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    }
}
