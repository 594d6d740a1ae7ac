package io.reprise.broker.model.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The labels that tell a consumer how to decode a body: the charset of a content type, an XML declaration and the content encoding. */
public final class BodyLabels {
    /** The property that holds AMQP's {@code content-encoding}, under the name that Artemis uses. */
    public static final String CONTENT_ENCODING = "JMS_AMQP_ContentEncoding";

    /** The content type of an AMQP body without a Jakarta Messaging form, whose bytes are its encoded sections. */
    public static final String AMQP_SECTIONS = "application/vnd.reprise.amqp-body";

    /** A parameter of a media type [RFC 9110 §5.6.6]. */
    private static final Pattern PARAMETER =
            Pattern.compile(";\\s*+([^=;\\s]++)\\s*+=\\s*+(\"(?:[^\"\\\\]|\\\\.)*+\"|[^;\\s]*+)");

    private static final Pattern XML_DECLARATION =
            Pattern.compile("\uFEFF?<\\?xml\\s[^>]{0,200}?\\bencoding\\s*+=\\s*+[\"']([A-Za-z][\\w.-]*+)");

    private BodyLabels() {}

    public static Optional<String> charset(String contentType) {
        return charsetParameter(contentType).map(found -> found.group(2).replace("\"", ""));
    }

    private static Optional<MatchResult> charsetParameter(String contentType) {
        return PARAMETER
                .matcher(contentType)
                .results()
                .filter(parameter -> parameter.group(1).equalsIgnoreCase("charset"))
                .findFirst();
    }

    /** Returns the content type for this text in UTF-8. It is unchanged if its charset decodes those bytes correctly. */
    static String contentTypeForUtf8(String contentType, String text) {
        return charsetParameter(contentType)
                .filter(found -> !encodesLikeUtf8(found.group(2).replace("\"", ""), text))
                .map(found -> contentType.substring(0, found.start(2)) + "UTF-8" + contentType.substring(found.end(2)))
                .orElse(contentType);
    }

    /** Returns the encoding that the XML declaration at the start of the text names. */
    public static Optional<String> declaredEncoding(String text) {
        Matcher declaration = XML_DECLARATION.matcher(text);
        return declaration.lookingAt() ? Optional.of(declaration.group(1)) : Optional.empty();
    }

    /** Replaces the encoding in the text's XML declaration, if it names one. */
    public static String declaring(String encoding, String text) {
        Matcher declaration = XML_DECLARATION.matcher(text);
        return declaration.lookingAt()
                ? text.substring(0, declaration.start(1)) + encoding + text.substring(declaration.end(1))
                : text;
    }

    /** Returns the text to store in UTF-8. An XML declaration by which a parser would misread those bytes is corrected. */
    public static String forUtf8(String text) {
        return declaredEncoding(text)
                .filter(encoding -> !encodesLikeUtf8(encoding, text))
                .map(encoding -> declaring("UTF-8", text))
                .orElse(text);
    }

    private static boolean encodesLikeUtf8(String charsetName, String text) {
        return find(charsetName)
                .filter(Charset::canEncode)
                .filter(charset -> Arrays.equals(text.getBytes(charset), text.getBytes(UTF_8)))
                .isPresent();
    }

    /** Whether a content encoding transforms the body, as {@code gzip} does. Many clients put a charset in that field. */
    public static boolean isCoding(@Nullable String contentEncoding) {
        return contentEncoding != null
                && !contentEncoding.isBlank()
                && !contentEncoding.equalsIgnoreCase("identity")
                && find(contentEncoding).isEmpty();
    }

    private static Optional<Charset> find(String charsetName) {
        try {
            return Optional.of(Charset.forName(charsetName));
        } catch (IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }
}
