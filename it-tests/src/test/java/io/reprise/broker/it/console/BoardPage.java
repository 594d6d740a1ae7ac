package io.reprise.broker.it.console;

import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.model.json.StrictJson;
import jakarta.json.JsonString;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** A price board in Chromium. */
public final class BoardPage implements AutoCloseable {
    private final InteractiveProcess browser;

    public BoardPage(URI address, ApplicationUser user) throws IOException {
        browser = Playwright.start(
                "src/test/browser/price-board.js",
                Map.of("BOARD_URL", address.toString(), "BOARD_USER", user.name(), "BOARD_PASSWORD", user.password()));
    }

    /** Returns the text of each row. */
    public List<String> rows() throws IOException {
        return StrictJson.parseTrusted(ask("read")).getJsonArray("rows").getValuesAs(JsonString::getString);
    }

    /** Breaks the page's connections, and refuses new ones until {@link #connect}. */
    void disconnect() throws IOException {
        ask("disconnect");
    }

    /** Leaves the page's connections open, but passes no more data on them. */
    void silence() throws IOException {
        ask("silence");
    }

    void connect() throws IOException {
        ask("connect");
    }

    private String ask(String command) throws IOException {
        browser.writeLine(command);
        return browser.nextLine();
    }

    @Override
    public void close() {
        browser.close();
    }
}
