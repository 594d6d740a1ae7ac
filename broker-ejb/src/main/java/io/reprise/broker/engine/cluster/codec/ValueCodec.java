package io.reprise.broker.engine.cluster.codec;

import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the values of one declared type. Both nodes derive the format from the declaration, so the bytes never name a class to
 * load. Thread-safe; keep an instance in a constant.
 *
 * <p>Records, enums, sealed types, lists, sets, maps and optionals are derived by {@link DerivedCodecs}, and their members may be
 * null. {@link BasicCodecs} lists the other supported types. Reading invalid bytes throws {@code MalformedWireException}.
 *
 * <p>A codec reads every format level. It writes the minimum level, unless it comes from {@link #at}.
 */
public final class ValueCodec<T> {
    private final Writer<T> writer;
    private final Function<WireReader, T> reader;
    private final FormatLevel level;

    interface Writer<T> {
        void write(WireWriter out, T value, FormatLevel level);
    }

    /** For a type that is the same at all levels. */
    ValueCodec(BiConsumer<WireWriter, T> writer, Function<WireReader, T> reader) {
        this((out, value, any) -> writer.accept(out, value), reader, FormatLevel.MINIMUM);
    }

    private ValueCodec(Writer<T> writer, Function<WireReader, T> reader, FormatLevel level) {
        this.writer = writer;
        this.reader = reader;
        this.level = level;
    }

    static <T> ValueCodec<T> byLevel(Writer<T> writer, Function<WireReader, T> reader) {
        return new ValueCodec<>(writer, reader, FormatLevel.MINIMUM);
    }

    /** Returns a codec that writes the given level. A value that needs a higher one is refused as by {@link FormatLevel#require}. */
    public ValueCodec<T> at(FormatLevel target) {
        return target == level ? this : new ValueCodec<>(writer, reader, target);
    }

    /** Returns the codec of a class, or throws {@code IllegalArgumentException} if it cannot be encoded. */
    @SuppressWarnings("unchecked")
    public static <T> ValueCodec<T> of(Class<T> type) {
        return (ValueCodec<T>) ofType(type);
    }

    /** Returns the codec of a possibly generic type, such as a method's return type. */
    public static ValueCodec<Object> ofType(Type type) {
        return DerivedCodecs.of(type);
    }

    public ValueCodec<List<T>> list() {
        return new ValueCodec<>(
                (out, values, target) -> at(target).writeAll(out, values),
                in -> Collections.unmodifiableList(readAll(in)),
                level);
    }

    public WireWriter write(WireWriter out, T value) {
        writer.write(out, value, level);
        return out;
    }

    public T read(WireReader in) {
        return reader.apply(in);
    }

    public WireWriter writeNullable(WireWriter out, @Nullable T value) {
        return value == null ? out.writeByte(0) : write(out.writeByte(1), value);
    }

    public @Nullable T readNullable(WireReader in) {
        return in.readByte() == 0 ? null : read(in);
    }

    public byte[] encode(T value) {
        return write(new WireWriter(64), value).toByteArray();
    }

    /** Decodes a value that fills the whole array. */
    public T decode(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        T value = read(in);
        in.requireEnd();
        return value;
    }

    void writeAll(WireWriter out, Collection<T> values) {
        out.writeVarInt(values.size());
        values.forEach(value -> writeNullable(out, value));
    }

    List<T> readAll(WireReader in) {
        List<T> values = new ArrayList<>();
        for (int left = in.readCount(); left > 0; left--) {
            values.add(readNullable(in));
        }
        return values;
    }
}
