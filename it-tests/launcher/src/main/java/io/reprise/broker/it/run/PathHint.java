package io.reprise.broker.it.run;

/** Tells the user how to put the {@code reprise} command on the PATH. */
final class PathHint {
    private PathHint() {}

    /** @param system the value of {@code os.name}. On Windows the shell is unknown, so the hint has both */
    static String of(String system, String folder) {
        String start = "To put the reprise command on your PATH:";
        if (system.startsWith("Windows")) {
            return String.join(
                    System.lineSeparator(),
                    start,
                    "  in PowerShell: $env:Path += ';" + folder.replace("'", "''") + "'",
                    "  in cmd.exe:    set \"PATH=%PATH%;" + folder + "\"");
        }
        return start + " export PATH=\"$PATH:" + folder.replaceAll("[$`\"\\\\]", "\\\\$0") + "\"";
    }
}
