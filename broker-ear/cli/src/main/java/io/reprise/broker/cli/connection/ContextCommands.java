package io.reprise.broker.cli.connection;

import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "context",
        description = "Save the URL, user and VPN of a broker under a name, and switch between them.")
public record ContextCommands(Session session) {

    @Command(
            description =
                    "Save --url, --user and --vpn, or their variables, as a context. It replaces one of that name.")
    void save(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--with-secret",
                            description =
                                    "Also save the password or token, unencrypted, in a file that only you can read.")
                    boolean withSecret) {
        if (name.isBlank()) {
            throw ExitCode.USAGE.failure("A name must not be empty.");
        }
        ContextFile file = session.contextFile();
        file.contexts().put(name, session.connection().toSave(withSecret));
        file.write();
        session.print(row(file, name), "Saved context " + name + " in " + file.path() + ".");
    }

    @Command(description = "Make a context the default. Without NAME, none is.")
    void use(@Parameters(arity = "0..1", paramLabel = "NAME") @Nullable String name) {
        ContextFile file = session.contextFile();
        String url =
                name == null ? "" : file.require(name).get(SavedContext.URL).orElseThrow();
        file.setCurrent(name == null ? "" : name);
        file.write();
        session.print(
                Fields.object(Map.of("current", file.current())),
                name == null ? "No context is the default." : "The default context is " + name + ", at " + url + ".");
        if (name != null && session.setting(null, "REPRISE_URL").isPresent()) {
            session.terminal().note("REPRISE_URL is set, and takes precedence. Unset it to use the context.");
        }
    }

    @Command(description = "List the contexts, without their secrets.")
    void list() {
        ContextFile file = session.contextFile();
        session.print(
                file.contexts().keySet().stream().map(name -> row(file, name)).toList(),
                new Table()
                        .column("CONTEXT", "name")
                        .column("DEFAULT", row -> row.getBoolean("current") ? "yes" : "")
                        .column("URL", SavedContext.URL)
                        .column("USER", SavedContext.USER)
                        .column("VPN", SavedContext.VPN)
                        .column("SAVED SECRET", "savedSecret"));
        if (!file.current().isEmpty()) {
            file.require(file.current());
        }
    }

    @Command(description = "Delete a context and its secret.")
    void delete(@Parameters(paramLabel = "NAME") String name) {
        ContextFile file = session.contextFile();
        file.require(name);
        file.contexts().remove(name);
        if (file.current().equals(name)) {
            file.setCurrent("");
        }
        file.write();
        session.print(Fields.object(Map.of("name", name, "deleted", true)), "Deleted context " + name + ".");
    }

    private static JsonObject row(ContextFile file, String name) {
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("name", name));
        fields.put("current", file.current().equals(name));
        fields.putAll(file.require(name).withoutSecret());
        return Fields.object(fields);
    }
}
