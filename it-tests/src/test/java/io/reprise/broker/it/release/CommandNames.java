package io.reprise.broker.it.release;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the commands, options, defaults and exit codes of a {@code reprise-cli.jar}, as its own parser has them. The jar contains
 * picocli, so that is reached by reflection too.
 */
final class CommandNames {
    private static final String PACKAGE = "io.reprise.broker.cli.";

    private final Set<String> lines = new TreeSet<>();

    private CommandNames() {}

    static Set<String> describe(Path jar) throws IOException, ReflectiveOperationException {
        CommandNames names = new CommandNames();
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            names.command("command reprise", get(parser(loader), "getCommandSpec"));
            Class<?> exitCodes = load(loader, "terminal", "ExitCode");
            Method value = exitCodes.getDeclaredMethod("value");
            value.setAccessible(true);
            for (Object code : exitCodes.getEnumConstants()) {
                names.lines.add("exit-code " + value.invoke(code) + " " + code);
            }
        }
        return names.lines;
    }

    private static Object parser(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> session = load(loader, "connection", "Session");
        Constructor<?> newSession = session.getDeclaredConstructor(Map.class, load(loader, "terminal", "Terminal"));
        Method commands = loader.loadClass(PACKAGE + "Reprise").getDeclaredMethod("commands", session);
        newSession.setAccessible(true);
        commands.setAccessible(true);
        return commands.invoke(null, newSession.newInstance(Map.of(), null));
    }

    /** Up to release 1.0.0, these classes were in the main class's package. */
    private static Class<?> load(ClassLoader loader, String subpackage, String name) throws ClassNotFoundException {
        try {
            return loader.loadClass(PACKAGE + subpackage + "." + name);
        } catch (ClassNotFoundException e) {
            return loader.loadClass(PACKAGE + name);
        }
    }

    private void command(String command, Object spec) throws ReflectiveOperationException {
        lines.add(command);
        for (Object option : (List<?>) get(spec, "options")) {
            boolean flag = get(get(option, "arity"), "min").equals(0);
            for (String name : (String[]) get(option, "names")) {
                argument(command + " " + name + (flag ? "" : " VALUE"), option);
            }
        }
        for (Object parameter : (List<?>) get(spec, "positionalParameters")) {
            argument(command + " ARGUMENT" + get(get(parameter, "index"), "min"), parameter);
        }
        for (Map.Entry<?, ?> child : ((Map<?, ?>) get(spec, "subcommands")).entrySet()) {
            command(command + " " + child.getKey(), get(child.getValue(), "getCommandSpec"));
        }
    }

    private void argument(String argument, Object spec) throws ReflectiveOperationException {
        lines.add(argument);
        if (get(spec, "required").equals(false)) {
            // The name of a support bundle contains the current time.
            String value = String.valueOf(get(spec, "defaultValueString")).replaceAll("\\d{8}T\\d{6}Z", "TIME");
            lines.add(argument + " defaults to " + value);
        }
        if (get(spec, "isMultiValue").equals(true)) {
            lines.add(argument + " repeats");
        }
    }

    private static Object get(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
