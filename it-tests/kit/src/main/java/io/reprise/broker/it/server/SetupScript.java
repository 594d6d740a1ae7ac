package io.reprise.broker.it.server;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads {@code reprise-setup.cli}, so that the kit configures its servers with the same commands as an administrator
 * does. Immutable.
 */
public final class SetupScript {

    /** The name of the JDBC driver, both as a deployment and as a module. */
    public static final String DRIVER = "reprise-mariadb-driver.jar";

    private static final Pattern ARGUMENT = Pattern.compile("([a-z-]+)=(?:\"([^\"]*)\"|([^,]*))(?:, |$)");

    /** The conditional commands that apply to a stock server: in both modes, and in replace mode. */
    private static final String STOCK_SETTINGS = "max-post-size|reprise-mdb-pool|=ejb.resource-adapter-name";

    private static final String STOCK_NAMES = "reprise.jndi.(un)?managed|http-acceptor";

    private final List<String> commands;
    private final List<String> replaceCommands;

    private SetupScript(List<String> lines) {
        List<String> common = lines.subList(lines.lastIndexOf("batch reprise") + 1, lines.indexOf("run-batch"));
        this.commands = Stream.concat(operations(lines, STOCK_SETTINGS), common.stream())
                .toList();
        List<String> local = lines.subList(lines.indexOf("batch") + 1, lines.indexOf("holdback-batch reprise"));
        this.replaceCommands = Stream.of(
                        renaming(lines, "pooled-connection-factory", "activemq-ra", "java:/ArtemisXA"),
                        renaming(
                                lines, "connection-factory", "InVmConnectionFactory", "java:/ArtemisConnectionFactory"),
                        local.stream(),
                        operations(lines, STOCK_NAMES))
                .flatMap(part -> part)
                .toList();
    }

    private static Stream<String> operations(List<String> lines, String regex) {
        return lines.stream()
                .filter(line -> line.startsWith("/"))
                .filter(Pattern.compile(regex).asPredicate());
    }

    /** Returns the command with which the script's loop gives one factory another JNDI name. */
    private static Stream<String> renaming(List<String> lines, String type, String factory, String jndiName) {
        return operations(lines, "/" + type + "=\\$reprise_name")
                .map(line -> line.replace("$reprise_name", factory).replace("$reprise_moved", '"' + jndiName + '"'));
    }

    /** Reads the script from the class path. */
    public static SetupScript read() {
        return new SetupScript(ServerConfiguration.resource("reprise-setup.cli")
                .lines()
                .map(String::strip)
                .toList());
    }

    /** The additional commands of {@code reprise.mode=replace}, except those for the deployed driver. */
    List<String> replaceCommands() {
        return replaceCommands.stream()
                .filter(line -> !line.startsWith("/deployment-overlay=reprise-driver"))
                .toList();
    }

    /** Returns the script's batch without the deployment of the driver, which the kit installs as a module. */
    List<String> commands() {
        return commands;
    }

    /**
     * Returns the arguments that the script passes to an operation.
     *
     * @param operation such as {@code /subsystem=datasources/data-source=RepriseDS:add}
     * @return the values as written, with expressions unresolved
     */
    public Map<String, String> arguments(String operation) {
        String line = commands.stream()
                .filter(command -> command.startsWith(operation + "("))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The script has no " + operation));
        Matcher argument = ARGUMENT.matcher(line.substring(operation.length() + 1, line.length() - 1));
        Map<String, String> values = new LinkedHashMap<>();
        while (argument.find()) {
            values.put(argument.group(1), argument.group(2) == null ? argument.group(3) : argument.group(2));
        }
        return values;
    }
}
