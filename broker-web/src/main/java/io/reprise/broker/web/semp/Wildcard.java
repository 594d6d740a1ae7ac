package io.reprise.broker.web.semp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A pattern in which {@code *} matches any characters, and a backslash escapes the next character. Immutable. */
final class Wildcard {
    /** The literal parts between the asterisks. There is at least one, and each may be empty. */
    private final List<String> literals;

    private Wildcard(List<String> literals) {
        this.literals = literals;
    }

    static Wildcard of(String text) {
        List<String> literals = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' && i + 1 < text.length()) {
                literal.append(text.charAt(++i));
            } else if (c == '*') {
                literals.add(literal.toString());
                literal.setLength(0);
            } else {
                literal.append(c);
            }
        }
        literals.add(literal.toString());
        return new Wildcard(literals);
    }

    /** Returns the only text that matches, or empty if the pattern has an asterisk. */
    Optional<String> literal() {
        return literals.size() == 1 ? Optional.of(literals.get(0)) : Optional.empty();
    }

    /** Returns the same pattern as a comparison in a message selector. */
    String asLike() {
        return literals.stream()
                .map(literal -> literal.replaceAll("[!%_]", "!$0").replace("'", "''"))
                .collect(Collectors.joining("%", "LIKE '", "' ESCAPE '!'"));
    }

    boolean matches(String text) {
        String first = literals.get(0);
        if (literals.size() == 1) {
            return text.equals(first);
        }
        String last = literals.get(literals.size() - 1);
        if (!text.startsWith(first) || !text.endsWith(last)) {
            return false;
        }
        int from = first.length();
        for (String literal : literals.subList(1, literals.size() - 1)) {
            int found = text.indexOf(literal, from);
            if (found < 0) {
                return false;
            }
            from = found + literal.length();
        }
        return from <= text.length() - last.length();
    }
}
