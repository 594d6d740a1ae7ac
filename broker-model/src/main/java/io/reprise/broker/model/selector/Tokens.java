package io.reprise.broker.model.selector;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a selector into tokens. Keywords are case-insensitive; SQL comments are skipped. Not thread-safe. */
final class Tokens {
    private static final Set<String> KEYWORDS =
            Set.of("NOT", "AND", "OR", "BETWEEN", "LIKE", "ESCAPE", "IN", "IS", "TRUE", "FALSE", "NULL");
    private static final Pattern SPACE = Pattern.compile("(?s)(?:\\s++|/\\*.*?\\*/)*+");
    private static final Pattern LINE_COMMENT = Pattern.compile("--[^\\r\\n]*+[\\r\\n]");

    private static final Pattern PREFIX = Pattern.compile("(no_)?(?:(hyphenated_props)|convert_string_expressions):");
    private static final Pattern HYPHENATED_NAME =
            Pattern.compile("\\p{javaJavaIdentifierStart}[-\\p{javaJavaIdentifierPart}]*+|" + Kind.NAME.pattern);

    /** The kinds of token, in the order in which they are tried. */
    enum Kind {
        END("\\z"),
        STRING("(?:'[^']*+')++"),
        APPROXIMATE("(?i)(?:\\d+\\.\\d*|\\.\\d+)(?:e[+-]?\\d+)?[fd]?|\\d+(?:e[+-]?\\d+[fd]?|[fd])"),
        EXACT("(?i)(?:0x[0-9a-f]+|\\d+)l?"),
        NAME("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+|(?:\"[^\"]*+\")++"),
        /** An operator, a bracket, a comma or a keyword. */
        SYMBOL("<>|<=|>=|[-=<>(),+*/%]");

        private final Pattern pattern;

        Kind(String regex) {
            this.pattern = Pattern.compile(regex);
        }
    }

    record Token(Kind kind, String text, int offset) {
        /** Returns the value of a string literal or name, without its quotes. */
        String unquoted() {
            String quote = kind == Kind.STRING ? "'" : "\"";
            return text.startsWith(quote) ? text.substring(1, text.length() - 1).replace(quote + quote, quote) : text;
        }
    }

    private final String text;

    /** Two minus signs begin a comment only if a line end follows. Searching for one at each pair would take quadratic time. */
    private final int lastLineEnd;

    private Token current;
    private boolean hyphenatedNames;
    private boolean convertsStrings;

    Tokens(String text) {
        this.text = text;
        this.lastLineEnd = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r'));
        this.current = read(readPrefixes(0));
    }

    boolean convertsStrings() {
        return convertsStrings;
    }

    Token peek() {
        return current;
    }

    Token next() {
        Token token = current;
        int end = token.offset() + token.text().length();
        // A no-local subscription appends the client's selector, in brackets, to its own condition.
        current = read(nextIs("(") ? readPrefixes(end) : end);
        return token;
    }

    /** Returns whether the next token is one of these symbols. */
    boolean nextIs(String... symbols) {
        return current.kind() == Kind.SYMBOL && List.of(symbols).contains(current.text());
    }

    /** Consumes the next token if it is this symbol. */
    boolean accept(String symbol) {
        boolean found = nextIs(symbol);
        if (found) {
            next();
        }
        return found;
    }

    void expect(String symbol) {
        if (!accept(symbol)) {
            throw unexpected(symbol);
        }
    }

    String expectString() {
        if (current.kind() != Kind.STRING) {
            throw unexpected("a string literal");
        }
        return next().unquoted();
    }

    IllegalArgumentException unexpected(String expected) {
        return error(
                current,
                "expected " + expected + " but found " + (current.kind() == Kind.END ? "the end" : current.text()));
    }

    IllegalArgumentException error(Token token, String reason) {
        return error(token.offset(), reason);
    }

    private IllegalArgumentException error(int offset, String reason) {
        String before = text.substring(0, Math.max(0, Math.min(offset, text.length() - 1)));
        long line = before.chars().filter(c -> c == '\n').count() + 1;
        int column = before.length() - before.lastIndexOf('\n');
        return new IllegalArgumentException("Parse error at line " + line + ", column " + column + ": " + reason);
    }

    /** Applies the prefixes at an offset to the rest of the text, and returns their end. */
    private int readPrefixes(int from) {
        Matcher prefix = PREFIX.matcher(text);
        int end = from;
        while (prefix.region(skipSpace(end), text.length()).lookingAt()) {
            boolean enabled = prefix.group(1) == null;
            if (prefix.group(2) != null) {
                hyphenatedNames = enabled;
            } else {
                convertsStrings = enabled;
            }
            end = prefix.end();
        }
        return end;
    }

    private int skipSpace(int from) {
        int end = skip(SPACE, from);
        while (end < lastLineEnd && text.startsWith("--", end)) {
            end = skip(SPACE, skip(LINE_COMMENT, end));
        }
        return end;
    }

    private int skip(Pattern pattern, int from) {
        Matcher matcher = pattern.matcher(text).region(from, text.length());
        return matcher.lookingAt() ? matcher.end() : from;
    }

    private Token read(int from) {
        int offset = skipSpace(from);
        Matcher matcher = SPACE.matcher(text);
        for (Kind kind : Kind.values()) {
            matcher.usePattern(kind == Kind.NAME && hyphenatedNames ? HYPHENATED_NAME : kind.pattern);
            if (matcher.region(offset, text.length()).lookingAt()) {
                String upper = matcher.group().toUpperCase(Locale.ROOT);
                return KEYWORDS.contains(upper)
                        ? new Token(Kind.SYMBOL, upper, offset)
                        : new Token(kind, matcher.group(), offset);
            }
        }
        char found = text.charAt(offset);
        throw error(
                offset, found == '\'' ? "the string literal has no closing quote" : "unexpected character " + found);
    }
}
