package io.reprise.broker.engine.cluster.codec;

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
 */
public final class ValueCodec<T> {
    private final BiConsumer<WireWriter, T> writer;
    private final Function<WireReader, T> reader;

    ValueCodec(BiConsumer<WireWriter, T> writer, Function<WireReader, T> reader) {
        this.writer = writer;
        this.reader = reader;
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
        return new ValueCodec<>(this::writeAll, in -> Collections.unmodifiableList(readAll(in)));
    }

    public WireWriter write(WireWriter out, T value) {
        writer.accept(out, value);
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
