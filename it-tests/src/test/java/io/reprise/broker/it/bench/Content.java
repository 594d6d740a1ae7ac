package io.reprise.broker.it.bench;

import java.nio.charset.StandardCharsets;
import java.util.Random;

/** What a body holds. The same seed and size give the same body in every JVM. */
enum Content {
    ZEROS,
    /** An order in ASCII: XML for an even seed, and JSON for an odd one. It is sent as text. */
    DOCUMENT,
    RANDOM;

    private static final String[] WORDS =
            "steel copper valve washer bracket sealed coated left right spare heavy flange cable pump filter hose"
                    .split(" ", -1);

    byte[] create(int sizeBytes, int seed) {
        Random random = new Random(seed);
        if (this == DOCUMENT) {
            return order(sizeBytes, seed % 2 == 0, random).getBytes(StandardCharsets.US_ASCII);
        }
        byte[] body = new byte[sizeBytes];
        if (this == RANDOM) {
            random.nextBytes(body);
        }
        return body;
    }

    private static String order(int length, boolean xml, Random random) {
        StringBuilder text = new StringBuilder(xml ? "<order>\n" : "{\"lines\": [\n");
        String end = xml ? "</order>" : "{}]}";
        int room = length - end.length();
        for (String line = line(xml, random); text.length() + line.length() <= room; line = line(xml, random)) {
            text.append(line);
        }
        return text + " ".repeat(room - text.length()) + end;
    }

    private static String line(boolean xml, Random random) {
        String article = Long.toHexString(random.nextLong());
        String name = WORDS[random.nextInt(WORDS.length)] + " " + WORDS[random.nextInt(WORDS.length)];
        int cents = random.nextInt(1_000_000);
        return xml
                ? "  <line article=\"" + article + "\"><name>" + name + "</name><cents>" + cents + "</cents></line>\n"
                : "  {\"article\": \"" + article + "\", \"name\": \"" + name + "\", \"cents\": " + cents + "},\n";
    }
}
