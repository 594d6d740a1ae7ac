package io.reprise.broker.cli.receive;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import picocli.CommandLine.Option;

/** Prints the bodies of messages: each on a line, with bytes in Base64, or with {@code --raw} exactly as they are. */
final class PayloadOutput {
    @Option(names = "--raw", description = "Write each body's exact bytes, without Base64 or a line break.")
    private boolean raw;

    /** Must be called before a message is taken. */
    void validate(Session session) {
        if (raw && session.printsJson()) {
            throw ExitCode.USAGE.failure("--raw cannot be combined with --json.");
        }
        if (raw && session.terminal().isInteractive()) {
            throw ExitCode.USAGE.failure("--raw could write control characters to the terminal. Redirect the output.");
        }
    }

    boolean isRaw() {
        return raw;
    }

    /** Prints the body in the given field of a message. Of a CloudEvent, the raw body is the data. */
    void print(JsonObject message, String field, Terminal terminal) {
        boolean event = message.containsKey("cloudEvent");
        if (!raw) {
            terminal.payload(Fields.text(message, event ? "cloudEvent" : field));
        } else if (event) {
            terminal.write(data(Fields.child(message, "cloudEvent")));
        } else {
            terminal.write(bytes(
                    Fields.text(message, field),
                    Fields.text(message, "encoding").equals("base64")));
        }
    }

    private static byte[] data(JsonObject event) {
        if (event.containsKey("data_base64")) {
            return bytes(Fields.text(event, "data_base64"), true);
        }
        boolean json = Fields.text(event, "datacontenttype").matches("(?i)[^;]*[/+]json\\s*(;.*)?");
        return bytes(
                json && event.containsKey("data") ? String.valueOf(event.get("data")) : Fields.text(event, "data"),
                false);
    }

    private static byte[] bytes(String text, boolean base64) {
        return base64 ? Base64.getDecoder().decode(text) : text.getBytes(StandardCharsets.UTF_8);
    }
}
