package io.reprise.broker.it.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the settings of a release from the tables of its manual, which its build generates from the declarations. */
final class SettingTables {
    private static final Pattern CODE = Pattern.compile("`([^`]*)`");

    private final Set<String> lines = new TreeSet<>();
    private String title = "";
    private String heading = "";
    private List<String> columns = List.of();

    private SettingTables() {}

    static Set<String> describe(Path checkout) throws IOException {
        SettingTables tables = new SettingTables();
        try (Stream<Path> files = Files.walk(checkout.resolve("docs"))) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                Files.readAllLines(page).forEach(tables::read);
            }
        }
        return tables.lines;
    }

    private void read(String line) {
        if (line.startsWith("# ")) {
            title = line;
            heading = line;
        } else if (line.startsWith("#")) {
            // Such a section continues the one before it.
            heading = line.startsWith("### Rarely") ? heading : line;
        } else if (line.startsWith("| `")) {
            row(cells(line));
        } else if (line.startsWith("| ")) {
            columns = cells(line);
        } else if (line.startsWith("These are accepted for compatibility")) {
            CODE.matcher(line).results().forEach(name -> add(Setting.ACTIVATION, name.group(1), "", "anything"));
        }
    }

    private void row(List<String> cells) {
        if (columns.contains("Opens a listener")) {
            add(Setting.SYSTEM, cells.get(0).replace("=true", ""), "false", "true, false");
            add(Setting.SYSTEM, cells.get(1), cells.get(2), "0–65535");
        } else if (String.join("|", columns).matches("(?i)[^|]*\\|(allowed|range|value)\\|default.*")) {
            String scope = cells.get(0).startsWith("`reprise.") ? Setting.SYSTEM : scopeOfHeading();
            boolean hasAliases =
                    scope.equals(Setting.ACTIVATION) && !columns.get(3).equals("Meaning");
            for (String name : (cells.get(0) + (hasAliases ? ", " + cells.get(3) : "")).split(", ")) {
                add(scope, name, cells.get(2), cells.get(1));
            }
            if (scope.equals("queues")) {
                topicEndpoint(cells);
            }
        }
    }

    /** The fourth cell lists what differs from a queue: the name, the choices or the default. */
    private void topicEndpoint(List<String> cells) {
        String name = cells.get(0);
        String allowed = cells.get(1);
        String defaultValue = cells.get(2);
        for (String difference : cells.get(3).split("; ")) {
            if (difference.equals("none")) {
                return;
            } else if (difference.startsWith("`")) {
                name = difference;
            } else if (difference.startsWith("default ")) {
                defaultValue = difference.substring("default ".length());
            } else if (difference.contains(", ")) {
                allowed = difference;
            }
        }
        add("topicEndpoints", name, defaultValue, allowed);
    }

    private String scopeOfHeading() {
        if (heading.contains("`")) {
            return heading.replaceAll("/\\{[^/]*}|`", "").replaceFirst(".*[/ ]", "");
        } else if (heading.contains("Activation") || title.contains("Activation")) {
            return Setting.ACTIVATION;
        } else if (heading.contains("topic endpoints")) {
            return "queues";
        } else if (heading.matches("(?i).*replay log.*")) {
            return "replayLogs";
        } else if (heading.contains("VPN")) {
            return "msgVpns";
        }
        throw new IllegalStateException("Cannot tell whose settings follow '" + heading + "'");
    }

    private void add(String scope, String name, String defaultValue, String allowed) {
        if (defaultValue.equals("none")) {
            // Without code quotes, the word means that this kind of endpoint lacks the attribute.
            return;
        }
        String value = defaultValue.matches("empty.*|`\"\"`") ? "" : defaultValue;
        lines.add(new Setting(scope, name, value, allowed).line().replace("`", ""));
    }

    private static List<String> cells(String line) {
        return Stream.of(line.split("\\|")).skip(1).map(String::strip).toList();
    }
}
