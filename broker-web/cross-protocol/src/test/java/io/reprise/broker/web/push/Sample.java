package io.reprise.broker.web.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A generated message.
 *
 * @param body a string, bytes, a map or a list; of {@link Form#XML}, the text of its only element
 * @param charset in which a sender that sends bytes encodes the text
 */
record Sample(String id, Form form, Object body, Charset charset, Map<String, String> properties) {
    private static final Map<String, String> ALPHABETS = Map.of(
            "UTF-8",
            "ab1 ü€😀",
            "UTF-16",
            "ab1 ü€😀",
            "ISO-8859-1",
            "ab1 üß",
            "windows-1252",
            "ab1 ü€",
            "US-ASCII",
            "ab1 ");

    enum Form {
        TEXT,
        XML,
        BYTES,
        MAP,
        STREAM
    }

    static Sample draw(Random random, String id, Form form, boolean anyCharset) {
        String charset =
                anyCharset ? pick(random, ALPHABETS.keySet().stream().sorted().toList()) : "UTF-8";
        Map<String, String> properties = new LinkedHashMap<>();
        for (int left = random.nextInt(3); left > 0; left--) {
            properties.put("p" + left, "v" + text(random, "ab1", 5));
        }
        return new Sample(
                id,
                form,
                body(random, form, requireNonNull(ALPHABETS.get(charset))),
                Charset.forName(charset),
                properties);
    }

    /** Returns it with another text, which its charset may not be able to encode. */
    Sample corrected(Random random) {
        return new Sample(id, form, body(random, form, pick(random, List.of("ab1 ü€😀", "ab1 "))), charset, properties);
    }

    private static Object body(Random random, Form form, String alphabet) {
        int length = pick(random, List.of(0, 1, 20, 255, 256, 3_000));
        return switch (form) {
            case TEXT, XML -> text(random, alphabet, length);
            case BYTES -> {
                byte[] bytes = new byte[length + 1];
                random.nextBytes(bytes);
                yield bytes;
            }
            case STREAM -> items(random, alphabet);
            case MAP -> {
                Map<String, Object> entries = new LinkedHashMap<>();
                items(random, alphabet).forEach(item -> entries.put("k" + entries.size(), item));
                yield entries;
            }
        };
    }

    private static List<Object> items(Random random, String alphabet) {
        List<IntFunction<Object>> types =
                List.of(n -> null, n -> n, n -> n % 2 == 0, n -> n + (1L << 60), n -> text(random, alphabet, n));
        List<Object> items = new ArrayList<>();
        for (int left = 1 + random.nextInt(6); left > 0; left--) {
            items.add(pick(random, types).apply(random.nextInt(300)));
        }
        return items;
    }

    private static String text(Random random, String alphabet, int length) {
        List<String> letters =
                alphabet.codePoints().mapToObj(Character::toString).toList();
        return Stream.generate(() -> pick(random, letters)).limit(length).collect(Collectors.joining());
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    String text() {
        return form == Form.XML
                ? "<?xml version=\"1.0\" encoding=\"" + charset.name() + "\"?><a>" + body + "</a>"
                : (String) body;
    }

    byte[] bytes() {
        return form == Form.BYTES ? (byte[]) body : text().getBytes(charset);
    }

    String contentType() {
        return switch (form) {
            case XML -> "application/xml";
            case TEXT -> charset.equals(UTF_8) ? "text/plain" : "text/plain; charset=" + charset.name();
            default -> "application/octet-stream";
        };
    }
}
