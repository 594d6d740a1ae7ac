package io.reprise.broker.it.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Splits a line of a shell example into words. Only quotes, backslashes and variables are supported. */
final class ShellWords {
    private final String line;
    private final Map<String, String> variables;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean inWord;
    private int position;

    private ShellWords(String line, Map<String, String> variables) {
        this.line = line;
        this.variables = variables;
    }

    static List<String> of(String line, Map<String, String> variables) {
        ShellWords words = new ShellWords(line, variables);
        words.read();
        return words.words;
    }

    private void read() {
        char quote = 0;
        while (position < line.length()) {
            char next = line.charAt(position++);
            if (quote == '\'') {
                quote = next == quote ? 0 : appendLiteral(quote, next);
            } else if (next == quote) {
                quote = 0;
            } else if (next == '\\') {
                word.append(line.charAt(position++));
            } else if (next == '$') {
                word.append(expandVariable());
                inWord = true;
            } else if (quote == '"') {
                word.append(next);
            } else if (next == '\'' || next == '"') {
                quote = next;
                inWord = true;
            } else if (Character.isWhitespace(next)) {
                endWord();
            } else {
                appendLiteral(quote, next);
            }
        }
        endWord();
    }

    private char appendLiteral(char quote, char next) {
        word.append(next);
        inWord = true;
        return quote;
    }

    private String expandVariable() {
        int from = position;
        while (position < line.length() && Character.isLetter(line.charAt(position))) {
            position++;
        }
        String name = line.substring(from, position);
        String value = variables.get(name);
        if (value == null) {
            throw new AssertionError("$" + name + " is not set before: " + line);
        }
        return value;
    }

    private void endWord() {
        if (inWord) {
            words.add(word.toString());
            word.setLength(0);
            inWord = false;
        }
    }
}
