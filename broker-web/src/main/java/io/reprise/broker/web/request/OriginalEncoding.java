package io.reprise.broker.web.request;

import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a text was encoded when it was published over HTTP. Text is stored as UTF-8, and this restores the original for webhooks. */
public record OriginalEncoding(Charset charset, String contentType) {
    private static final int DECLARATION_BYTES = 200;
    private static final Pattern XML_DECLARATION =
            Pattern.compile("<\\?xml[^>]*\\sencoding\\s*=\\s*[\"']([A-Za-z][\\w.-]*)");

    /** Returns the original encoding, or empty if the message was not transcoded. */
    public static Optional<OriginalEncoding> of(Message message) {
        return Optional.ofNullable(message.envelope())
                .filter(envelope -> envelope.protocol() == Envelope.Protocol.HTTP)
                .map(envelope -> new String(envelope.bytes(), StandardCharsets.UTF_8).split(" ", 2))
                .map(parts -> new OriginalEncoding(Charset.forName(parts[0]), parts[1]));
    }

    /** Returns empty if encoding the text again would not give the same bytes. */
    static Optional<OriginalEncoding> restoring(byte[] sent, byte[] utf8, Charset declared, String contentType) {
        // UTF-16 decodes three forms, but encodes only one.
        return Stream.of(declared, Charset.forName("x-UTF-16LE-BOM"), StandardCharsets.UTF_16BE)
                .filter(Charset::canEncode)
                .map(charset -> new OriginalEncoding(charset, contentType))
                .filter(encoding -> Arrays.equals(encoding.restore(utf8), sent))
                .findFirst();
    }

    /** Returns the charset of an XML document whose media type names none [RFC 7303 §3.2]. */
    static Charset ofXml(byte[] document) {
        String start =
                new String(document, 0, Math.min(document.length, DECLARATION_BYTES), StandardCharsets.ISO_8859_1);
        if (start.startsWith("\u00FE\u00FF") || start.startsWith("\u00FF\u00FE")) {
            return StandardCharsets.UTF_16;
        }
        Matcher declaration = XML_DECLARATION.matcher(start);
        return declaration.lookingAt() && Charset.isSupported(declaration.group(1)) && !isUtf8(document)
                ? Charset.forName(declaration.group(1))
                : StandardCharsets.UTF_8;
    }

    /** Documents often keep their declaration when they are converted to UTF-8. */
    private static boolean isUtf8(byte[] bytes) {
        return Arrays.equals(new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), bytes);
    }

    public byte[] restore(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8).getBytes(charset);
    }

    Envelope toEnvelope() {
        return new Envelope(
                Envelope.Protocol.HTTP, (charset.name() + " " + contentType).getBytes(StandardCharsets.UTF_8));
    }
}
