package io.reprise.broker.model.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares LIKE patterns with the equivalent regular expressions. */
class LikePatternTest {
    private final Random random = new Random(8);

    private String randomText(String alphabet) {
        StringBuilder text = new StringBuilder();
        for (int length = random.nextInt(8); length > 0; length--) {
            text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return text.toString();
    }

    private static Pattern regex(String pattern) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            switch (pattern.charAt(i)) {
                case '%' -> regex.append(".*");
                case '_' -> regex.append('.');
                case '!' -> regex.append(Pattern.quote(pattern.substring(++i, i + 1)));
                default -> regex.append(Pattern.quote(pattern.substring(i, i + 1)));
            }
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    @Test
    void agreesWithTheEquivalentRegularExpression() {
        int matching = 0;
        for (int i = 0; i < 50_000; i++) {
            String pattern = randomText("ab%%_!") + "a";
            String text = randomText("ab%\n");
            boolean expected = regex(pattern).matcher(text).matches();

            assertThat(LikePattern.of(pattern, "!").matches(text))
                    .as("'%s' like '%s'", text, pattern)
                    .isEqualTo(expected);
            matching += expected ? 1 : 0;
        }
        assertThat(matching).as("of both kinds there were enough").isBetween(1_000, 45_000);
    }

    @Test
    void aCharacterOutsideTheBasicPlaneIsOneCharacter() {
        String clef = Character.toString(0x1D11E);

        assertThat(LikePattern.of("a_b", "").matches("a" + clef + "b")).isTrue();
        assertThat(LikePattern.of("%__", "").matches(clef)).isFalse();
        assertThat(LikePattern.of("%" + clef + "_", "").matches(clef + clef + "a"))
                .isTrue();
        assertThat(LikePattern.of(clef + "%", clef).matches("%")).isTrue();
    }
}
