package io.reprise.broker.model.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.BrokerException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Feeds a parser mutations of valid samples. The parser must accept each input or throw its declared exception.
 * {@code -Dcampaign.fuzz} sets the number of inputs, and {@link Seeds} the seed.
 */
public final class Fuzzer {
    private static final int CORPUS_LIMIT = 500;
    private static final byte[] BOUNDARY_BYTES = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF};
    private static final List<String> TOKENS = List.of(
            "\\",
            "'",
            "\"",
            "*",
            ">",
            "/",
            ",",
            "-",
            "+",
            ".",
            "(",
            "[",
            "{",
            "%",
            " ",
            "null",
            "é",
            "😀",
            "٣",
            "e999999999",
            "2147483648",
            "9223372036854775808");

    private final long seed = Seeds.seed();
    private final Random random = new Random(seed);
    private final List<byte[]> corpus;

    private Fuzzer(List<byte[]> samples) {
        corpus = new ArrayList<>(samples);
    }

    /** Fuzzes a binary parser. {@code check} receives each parsed value and must not throw. */
    public static <T> void bytes(
            List<byte[]> samples,
            Function<byte[], T> parser,
            Class<? extends RuntimeException> rejection,
            Consumer<T> check) {
        samples.forEach(sample -> check.accept(parser.apply(sample)));
        new Fuzzer(samples).run(input -> {
            T parsed;
            try {
                parsed = parser.apply(input);
            } catch (RuntimeException e) {
                if (rejection.isInstance(e)) {
                    return false;
                }
                throw e;
            }
            check.accept(parsed);
            return true;
        });
    }

    /** Fuzzes a text parser that rejects input with a {@link BrokerException}. */
    public static <T> void text(List<String> samples, Function<String, T> parser, Consumer<T> check) {
        bytes(
                samples.stream()
                        .map(sample -> sample.getBytes(StandardCharsets.UTF_8))
                        .toList(),
                input -> parser.apply(new String(input, StandardCharsets.UTF_8)),
                BrokerException.class,
                check);
    }

    private void run(Predicate<byte[]> accepts) {
        int inputs = Integer.getInteger("campaign.fuzz", 3_000);
        int accepted = 0;
        for (int i = 0; i < inputs; i++) {
            byte[] input = pick();
            do {
                input = mutate(input);
            } while (random.nextBoolean());
            try {
                if (accepts.test(input) && ++accepted < CORPUS_LIMIT && input.length < 2_000) {
                    corpus.add(input);
                }
            } catch (RuntimeException | AssertionError | VirtualMachineError e) {
                throw new AssertionError(
                        "Seed " + seed + ", input " + HexFormat.of().formatHex(input), e);
            }
        }
        assertThat(accepted).as("accepted inputs").isStrictlyBetween(0, inputs);
    }

    private byte[] pick() {
        return corpus.get(random.nextInt(corpus.size()));
    }

    /** Replaces a short range, or now and then the whole tail. */
    private byte[] mutate(byte[] input) {
        int from = random.nextInt(input.length + 1);
        byte[] inserted = replacement(from < input.length ? input[from] : 0);
        int removed = random.nextBoolean() ? inserted.length : random.nextInt(4);
        int to = random.nextInt(30) == 0 ? input.length : Math.min(input.length, from + removed);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(input, 0, from);
        for (int copies = random.nextInt(20) == 0 ? 1 << random.nextInt(12) : 1; copies > 0; copies--) {
            out.writeBytes(inserted);
        }
        out.write(input, to, input.length - to);
        return out.toByteArray();
    }

    private byte[] replacement(byte original) {
        return switch (random.nextInt(6)) {
            case 0 -> new byte[0];
            case 1 -> new byte[] {(byte) (original ^ (1 << random.nextInt(8)))};
            case 2 -> new byte[] {BOUNDARY_BYTES[random.nextInt(BOUNDARY_BYTES.length)]};
            case 3 -> TOKENS.get(random.nextInt(TOKENS.size())).getBytes(StandardCharsets.UTF_8);
            default -> {
                byte[] donor = pick();
                int start = random.nextInt(donor.length + 1);
                yield Arrays.copyOfRange(donor, start, Math.min(donor.length, start + random.nextInt(16)));
            }
        };
    }
}
