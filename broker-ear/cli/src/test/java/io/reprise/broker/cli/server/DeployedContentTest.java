package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeployedContentTest {
    private static final String DATASOURCE = "java:jboss/datasources/RepriseDS";
    private static final byte[] TEXT = DATASOURCE.getBytes(UTF_8);
    private static final Dependents USES_DATASOURCE = new Dependents(List.of(), List.of("shop.war"), List.of());

    @TempDir
    Path folder;

    @Test
    void findsANameInADescriptorAndInANestedArchiveButNotInTheBrokersClasses() throws IOException {
        assertThat(dependents("shop-ds.xml", TEXT).ofDatasource()).containsExactly("shop-ds.xml");
        assertThat(dependents("shop.war", zip("lib/a.jar", zip("shop/A.class", TEXT))))
                .isEqualTo(USES_DATASOURCE);
        assertThat(dependents("shop.war", zip("lib/a.jar", zip("io/reprise/broker/A.class", TEXT)))
                        .ofDatasource())
                .isEmpty();
    }

    @Test
    void aLargeFileIsSearchedToItsEnd() throws IOException {
        byte[] large = (" ".repeat((17 << 20) - 20) + DATASOURCE).getBytes(UTF_8);

        assertThat(dependents("shop.war", zip("catalog.xml", large))).isEqualTo(USES_DATASOURCE);
    }

    @Test
    void aFileNameNeedNotBeUtf8() throws IOException {
        assertThat(dependents("shop.war", zip("lib/a.jar", zip("caf\u00e9.xml", TEXT))))
                .isEqualTo(USES_DATASOURCE);
    }

    @Test
    void aDamagedPartDoesNotHideWhatTheOthersUse() throws IOException {
        byte[] factory = "java:/jms/RepriseConnectionFactory".getBytes(UTF_8);

        assertThat(dependents("shop.war", zip(Map.of("A.class", factory, "b.jar", new byte[0], "c.xml", TEXT))))
                .isEqualTo(new Dependents(
                        List.of("shop.war (which cannot be read)"), List.of("shop.war"), List.of("shop.war")));
    }

    @Test
    void anUnreadablePartOfAFolderDoesNotHideWhatTheOthersUse() throws IOException {
        Files.createSymbolicLink(folder.resolve("a-loop"), folder);
        Files.write(folder.resolve("b.xml"), TEXT);

        assertThat(new DeployedContent("shop.war", folder, true).mentions(List.of(DATASOURCE)))
                .isEqualTo(new DeployedContent.Mentions(Set.of(DATASOURCE), false));
    }

    @Test
    void aDamagedArchiveIsNotTakenForAnEmptyOne() throws IOException {
        assertThat(dependents("shop.war", TEXT).ofDriver()).containsExactly("shop.war (which cannot be read)");
        assertThat(deployed("broker-ear.ear", TEXT).brokerVersion()).isEqualTo("an unknown version");
    }

    @Test
    void readsTheBuildOfTheBroker() throws IOException {
        byte[] model = zip("io/reprise/broker/model/build/build.properties", "version=7.1\ncommit=abc".getBytes(UTF_8));

        assertThat(deployed("broker-ear.ear", zip("lib/model.jar", model)).brokerVersion())
                .contains("7.1");
    }

    private Dependents dependents(String name, byte[] content) throws IOException {
        Dependents found = new Dependents(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        found.add(deployed(name, content));
        return found;
    }

    private DeployedContent deployed(String name, byte[] content) throws IOException {
        return new DeployedContent(name, Files.write(folder.resolve("content"), content), true);
    }

    private static byte[] zip(String name, byte[] content) throws IOException {
        return zip(Map.of(name, content));
    }

    /** The entries are in the order of their names. */
    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, ISO_8859_1)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
