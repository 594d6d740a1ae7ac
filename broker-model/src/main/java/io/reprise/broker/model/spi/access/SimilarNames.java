package io.reprise.broker.model.spi.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.access.ClientIdentity;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the user names that a directory or a database may take for the same user. It errs towards similarity, so use it only to
 * restrict a user, never to grant anything.
 */
public final class SimilarNames {
    /** Accents, and what LDAP maps to a space or to nothing [RFC 4518 §2.2]. */
    private static final Pattern IGNORED = Pattern.compile("[\\p{M}\\p{Z}\\p{Cc}\\p{Cf}\\x{1806}\\x{FFFC}]");

    /** The first value of a DN, quoted or not [RFC 2253 §3]. */
    private static final Pattern FIRST_RDN = Pattern.compile(
            "(?s)[\\w.-]++\\s*+=\\s*+(?:\"((?:[^\"\\\\]|\\\\.)*+)\"\\s*+|((?:[^,;+\\\\]|\\\\.)*+))[,;+]");

    private static final Pattern ESCAPE = Pattern.compile("(?s)(?:\\\\\\p{XDigit}{2})++|\\\\(.)");

    private SimilarNames() {}

    /** Returns a text that is equal for similar names. */
    public static String key(String username) {
        String decomposed = Normalizer.normalize(withoutDn(username), Normalizer.Form.NFKD);
        String folded = decomposed.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT);
        return IGNORED.matcher(folded).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Returns a test for the user names that may stand for a client, and therefore share its limits. */
    public static Predicate<String> of(ClientIdentity client) {
        if (!client.inexactName()) {
            return client.names()::contains;
        }
        List<String> keys = client.names().stream().map(SimilarNames::key).toList();
        return name -> keys.contains(key(name));
    }

    /** Elytron's LDAP realm also accepts the DN of a user's entry as the name. */
    private static String withoutDn(String username) {
        Matcher dn = FIRST_RDN.matcher(username);
        if (!dn.lookingAt()) {
            return username;
        }
        return ESCAPE.matcher(dn.group(1) != null ? dn.group(1) : dn.group(2))
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) != null
                                ? escape.group(1)
                                : new String(
                                        HexFormat.of().parseHex(escape.group().replace("\\", "")), UTF_8)));
    }
}
