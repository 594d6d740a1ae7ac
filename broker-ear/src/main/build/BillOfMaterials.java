import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the archive's CycloneDX 1.6 bill of materials from the jars that it really contains. Maven's dependency graph cannot give that
 * list: it ends at a RAR or WAR, and does not tell the libraries in reprise-cli.jar from those that WildFly provides.
 *
 * <p>Arguments: the folder of the jars, THIRD-PARTY.txt, the version, and the file to write.
 */
final class BillOfMaterials {
    private static final String DOCUMENT = """
            {
              "bomFormat": "CycloneDX",
              "specVersion": "1.6",
              "serialNumber": "urn:uuid:%1$s",
              "version": 1,
              "metadata": {
                "component": {
                  "type": "application",
                  "bom-ref": "reprise",
                  "group": "io.reprise.broker",
                  "name": "reprise",
                  "version": "%2$s",
                  "purl": "pkg:maven/io.reprise.broker/broker-ear@%2$s?classifier=distribution&type=zip",
                  "licenses": [{"license": {"id": "Apache-2.0"}}]
                }
              },
              "components": [
            %3$s  ],
              "dependencies": [{"ref": "reprise", "dependsOn": [
            %4$s  ]}]
            }
            """;

    private static final String COMPONENT = """
            {
              "type": "library",
              "bom-ref": "%1$s",
              "group": "%2$s",
              "name": "%3$s",
              "version": "%4$s",
              "purl": "%1$s",
              "licenses": [{"license": {"id": "%5$s"}}],
              "hashes": [{"alg": "SHA-256", "content": "%6$s"}]
            }""";

    /** A row of THIRD-PARTY.txt: the library, its Maven group, the start of its jars' names, and its licence. */
    private static final Pattern ROW = Pattern.compile(".+? {2,}(\\S+) +(\\S+-)\\* +(\\S+)");

    private static final Pattern JAR = Pattern.compile("([\\w.-]+?)-(\\d[\\w.-]*)\\.jar");

    private record Library(String group, String name, String version, String licence) {
        String purl() {
            return "pkg:maven/" + group + "/" + name + "@" + version;
        }

        String json(byte[] content) throws NoSuchAlgorithmException {
            String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
            return COMPONENT.formatted(purl(), group, name, version, licence, hash);
        }
    }

    public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
        List<String> table = Files.readAllLines(Path.of(args[1]));
        Map<String, String> byPurl = new TreeMap<>();
        try (Stream<Path> jars = Files.list(Path.of(args[0]))) {
            for (Path jar : jars.toList()) {
                Library library = identify(jar.getFileName().toString(), table);
                byPurl.put(library.purl(), library.json(Files.readAllBytes(jar)));
            }
        }
        String components = String.join(",\n", byPurl.values());
        String references = byPurl.keySet().stream().map(purl -> '"' + purl + '"').collect(joining(",\n"));
        // A random serial number would make every build differ.
        UUID serial = UUID.nameUUIDFromBytes((args[2] + components).getBytes(UTF_8));
        Files.writeString(
                Path.of(args[3]), DOCUMENT.formatted(serial, args[2], components.indent(4), references.indent(4)));
    }

    private static Library identify(String fileName, List<String> table) {
        for (Matcher row : table.stream().map(ROW::matcher).filter(Matcher::matches).toList()) {
            // The EAR puts the group before the name.
            Matcher jar = JAR.matcher(fileName.replaceFirst("^" + Pattern.quote(row.group(1) + "-") + "(?="
                    + Pattern.quote(row.group(2)) + ")", ""));
            if (jar.matches() && jar.group().startsWith(row.group(2))) {
                return new Library(row.group(1), jar.group(1), jar.group(2), row.group(3));
            }
        }
        throw new IllegalStateException(fileName + " has no row in broker-ear/src/main/licenses/THIRD-PARTY.txt");
    }
}
