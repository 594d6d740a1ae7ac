package io.reprise.broker.model.message;

import java.util.Arrays;

/**
 * Writes the primitives of the stored format to a growing array: LEB128 varints, zig-zag signed values and
 * length-prefixed UTF-8 strings. Stored commits and their messages are built from these. Not thread-safe.
 */
public final class WireWriter {
    private byte[] buffer;
    private int size;

    public WireWriter(int expectedBytes) {
        buffer = new byte[Math.max(16, expectedBytes)];
    }

    public int size() {
        return size;
    }

    public WireWriter writeByte(int value) {
        ensureCapacity(1);
        buffer[size++] = (byte) value;
        return this;
    }

    /** Writes an unsigned varint. A negative value takes ten bytes. */
    public WireWriter writeVarLong(long value) {
        ensureCapacity(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            buffer[size++] = (byte) ((rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        buffer[size++] = (byte) rest;
        return this;
    }

    public WireWriter writeVarInt(int value) {
        return writeVarLong(value & 0xFFFF_FFFFL);
    }

    /** Writes a signed value as a zig-zag varint. */
    public WireWriter writeSigned(long value) {
        return writeVarLong((value << 1) ^ (value >> 63));
    }

    /** Writes eight bytes, big-endian. */
    public WireWriter writeLong(long value) {
        ensureCapacity(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            buffer[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Writes four bytes, big-endian. */
    public WireWriter writeInt(int value) {
        ensureCapacity(4);
        for (int shift = 24; shift >= 0; shift -= 8) {
            buffer[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Writes a varint length followed by the bytes. */
    public WireWriter writeBytes(byte[] value) {
        writeVarInt(value.length);
        return writeRaw(value, 0, value.length);
    }

    /** Writes bytes without a length prefix. */
    public WireWriter writeRaw(byte[] value, int offset, int length) {
        ensureCapacity(length);
        System.arraycopy(value, offset, buffer, size, length);
        size += length;
        return this;
    }

    /** Writes a varint length and the UTF-8 text. Throws {@code INVALID_PARAMETER} for an unpaired surrogate. */
    public WireWriter writeString(String value) {
        return writeBytes(Utf8Text.encode(value));
    }

    /** Like {@link #writeString}, for {@link MessageText}, which may have unpaired surrogates. */
    public WireWriter writeText(String value) {
        return writeBytes(MessageText.encode(value));
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(buffer, size);
    }

    /** Returns the written bytes followed by a tail, which is copied only once. */
    byte[] toByteArray(byte[] tail) {
        byte[] all = Arrays.copyOf(buffer, Math.addExact(size, tail.length));
        System.arraycopy(tail, 0, all, size, tail.length);
        return all;
    }

    private void ensureCapacity(int additionalBytes) {
        if (buffer.length - size < additionalBytes) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, Math.addExact(size, additionalBytes)));
        }
    }
}
