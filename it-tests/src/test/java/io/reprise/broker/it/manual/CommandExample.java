package io.reprise.broker.it.manual;

import java.util.List;

/**
 * A call of the {@code reprise} command from a page.
 *
 * @param expected the output that the page shows, or with {@code --json} an excerpt of it; empty if none
 */
record CommandExample(String line, List<String> arguments, String expected) implements Example {
    @Override
    public CommandExample expecting(String shown) {
        return new CommandExample(line, arguments, shown);
    }

    @Override
    public boolean onlyReads() {
        return line.matches("reprise (snapshot|\\w+ (show|list|browse|status))\\b.*");
    }
}
