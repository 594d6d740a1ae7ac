package io.reprise.broker.web.request;

import io.reprise.broker.model.message.BodyLabels;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a text was encoded when it was published over HTTP. Text is stored as UTF-8, and this restores the original for webhooks. The stored
 * form is {@code charset[/declared] contentType}.
 *
 * @param declared the encoding in its XML declaration; empty if it has none
 */
public record OriginalEncoding(Charset charset, String declared, String contentType) {
    private static final int DECLARATION_BYTES = 200;

    /** Returns the original encoding, or empty if the message was not transcoded. */
    public static Optional<OriginalEncoding> of(Message message) {
        return Optional.ofNullable(message.envelope())
                .filter(envelope -> envelope.protocol() == Envelope.Protocol.HTTP)
                .map(envelope -> new String(envelope.bytes(), StandardCharsets.UTF_8).split(" ", 2))
                .map(parts -> parse(parts[0].split("/", 2), parts[1]));
    }

    private static OriginalEncoding parse(String[] names, String contentType) {
        return new OriginalEncoding(Charset.forName(names[0]), names.length == 1 ? "" : names[1], contentType);
    }

    /** Returns empty if encoding the text again would not give the same bytes. */
    Optional<OriginalEncoding> restoring(byte[] sent, byte[] utf8) {
        // UTF-16 decodes three forms, but encodes only one.
        return Stream.of(charset, Charset.forName("x-UTF-16LE-BOM"), StandardCharsets.UTF_16BE)
                .filter(Charset::canEncode)
                .map(form -> new OriginalEncoding(form, declared, contentType))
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
        return BodyLabels.declaredEncoding(start)
                .filter(name -> Charset.isSupported(name) && !isUtf8(document))
                .map(Charset::forName)
                .orElse(StandardCharsets.UTF_8);
    }

    /** Documents often keep their declaration when they are converted to UTF-8. */
    private static boolean isUtf8(byte[] bytes) {
        return Arrays.equals(new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), bytes);
    }

    public byte[] restore(byte[] utf8) {
        String text = new String(utf8, StandardCharsets.UTF_8);
        return (declared.isEmpty() ? text : BodyLabels.declaring(declared, text)).getBytes(charset);
    }

    Envelope toEnvelope() {
        String names = charset.name() + (declared.isEmpty() ? "" : "/" + declared);
        return new Envelope(Envelope.Protocol.HTTP, (names + " " + contentType).getBytes(StandardCharsets.UTF_8));
    }
}
