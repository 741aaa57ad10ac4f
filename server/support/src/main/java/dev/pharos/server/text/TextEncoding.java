package dev.pharos.server.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns bytes into text. Only a byte-order mark or the caller names an encoding. */
public final class TextEncoding {
    private static final String MARK = "\uFEFF";

    private TextEncoding() {}

    /** Returns the encoding that a byte-order mark names, or else {@code otherwise}. */
    public static Charset marked(byte[] bytes, Charset otherwise) {
        return Stream.of(UTF_8, UTF_16LE, UTF_16BE)
                .filter(encoding -> startsWith(bytes, MARK.getBytes(encoding)))
                .findFirst()
                .orElse(otherwise);
    }

    private static boolean startsWith(byte[] bytes, byte[] start) {
        return Arrays.equals(
                bytes, 0, Math.min(bytes.length, start.length), start, 0, start.length);
    }

    /** Returns empty if the bytes are invalid in this encoding. A byte-order mark stays. */
    public static Optional<String> decode(byte[] bytes, Charset encoding) {
        try {
            return Optional.of(encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    /** Returns empty if the bytes are not valid UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        return decode(bytes, UTF_8);
    }

    /**
     * Like {@link #decode}, but also refuses NUL. UTF-16 without its mark is often valid UTF-8 with
     * NULs.
     */
    public static Optional<String> text(byte[] bytes, Charset encoding) {
        return decode(bytes, encoding).filter(text -> text.indexOf('\0') < 0);
    }

    /** Returns the text of a file without its byte-order mark, or empty if the file is invalid. */
    public static Optional<String> ofFile(byte[] bytes) {
        return text(bytes, marked(bytes, UTF_8)).map(TextEncoding::withoutMark);
    }

    /** Removes the byte-order mark that some editors put at the start of a text. */
    public static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }
}
