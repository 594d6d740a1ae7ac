package io.reprise.broker.engine.cluster.codec;

import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.format.RecordMember;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Derives codecs from type declarations. Enum constants and the cases of sealed types are sent by name, so their order may change. */
final class DerivedCodecs {
    private static final Map<Type, ValueCodec<?>> KNOWN = new ConcurrentHashMap<>(BasicCodecs.all());

    private DerivedCodecs() {}

    @SuppressWarnings("unchecked")
    static ValueCodec<Object> of(Type type) {
        ValueCodec<?> codec = KNOWN.get(type);
        if (codec == null) {
            // Not computeIfAbsent, because deriving is recursive.
            codec = derive(type);
            KNOWN.put(type, codec);
        }
        return (ValueCodec<Object>) codec;
    }

    private static ValueCodec<?> derive(Type type) {
        if (type instanceof ParameterizedType generic) {
            return ofContainer(generic);
        }
        if (type instanceof Class<?> plain) {
            if (plain.isEnum()) {
                return ofEnum(plain);
            }
            if (plain.isRecord()) {
                return ofRecord(plain);
            }
            if (plain.isSealed()) {
                return ofSealed(plain);
            }
        }
        throw unsupported(type);
    }

    private static ValueCodec<?> ofContainer(ParameterizedType type) {
        Type container = type.getRawType();
        ValueCodec<Object> element = of(type.getActualTypeArguments()[0]);
        if (container.equals(List.class)) {
            return element.list();
        }
        if (container.equals(Set.class)) {
            return ValueCodec.<Set<Object>>byLevel(
                    (out, values, level) -> element.at(level).writeAll(out, values),
                    in -> new LinkedHashSet<>(element.readAll(in)));
        }
        if (container.equals(Optional.class)) {
            return ValueCodec.<Optional<Object>>byLevel(
                    (out, value, level) -> element.at(level).writeNullable(out, value.orElse(null)),
                    in -> Optional.ofNullable(element.readNullable(in)));
        }
        if (container.equals(Map.class)) {
            return ofMap(element, of(type.getActualTypeArguments()[1]));
        }
        throw unsupported(type);
    }

    private static ValueCodec<Map<Object, Object>> ofMap(ValueCodec<Object> keys, ValueCodec<Object> values) {
        return ValueCodec.byLevel(
                (out, map, level) -> {
                    // The source may be a view that changes while it is written.
                    Map<Object, Object> copy = new LinkedHashMap<>(map);
                    copy.keySet()
                            .removeIf(key ->
                                    key instanceof Enum<?> constant && !level.allows(FormatLevel.ofConstant(constant)));
                    out.writeVarInt(copy.size());
                    copy.forEach((key, value) ->
                            values.at(level).writeNullable(keys.at(level).write(out, key), value));
                },
                in -> {
                    Map<Object, Object> map = new LinkedHashMap<>();
                    for (int left = in.readCount(); left > 0; left--) {
                        map.put(keys.read(in), values.readNullable(in));
                    }
                    return map;
                });
    }

    private static ValueCodec<Enum<?>> ofEnum(Class<?> type) {
        Map<String, Enum<?>> constants = new HashMap<>();
        for (Object constant : type.getEnumConstants()) {
            constants.put(((Enum<?>) constant).name(), (Enum<?>) constant);
        }
        return ValueCodec.byLevel(
                (out, value, level) -> out.writeString(nameAt(level, value)),
                in -> named(type, constants, in.readString()));
    }

    private static String nameAt(FormatLevel level, Enum<?> constant) {
        if (level.allows(FormatLevel.ofConstant(constant))) {
            return constant.name();
        }
        String fallback = FormatLevel.declarationOf(constant)
                .getAnnotation(SinceLevel.class)
                .fallback();
        if (fallback.isEmpty()) {
            level.requireConstant(constant);
        }
        return fallback;
    }

    private static ValueCodec<Object> ofSealed(Class<?> type) {
        Map<String, ValueCodec<Object>> cases = new HashMap<>();
        for (Class<?> permitted : type.getPermittedSubclasses()) {
            if (!permitted.isRecord() || cases.put(permitted.getSimpleName(), of(permitted)) != null) {
                throw unsupported(type);
            }
        }
        return ValueCodec.byLevel(
                (out, value, level) -> {
                    String name = value.getClass().getSimpleName();
                    named(type, cases, name).at(level).write(out.writeString(name), value);
                },
                in -> named(type, cases, in.readString()).read(in));
    }

    private static ValueCodec<Object> ofRecord(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        List<Member> members = RecordMember.allOf(type).stream().map(Member::of).toList();
        Constructor<?> constructor;
        try {
            constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " has no canonical constructor", e);
        }
        constructor.setAccessible(true);
        FormatLevel needed = FormatLevel.of(type);
        return ValueCodec.byLevel(
                (out, value, level) -> {
                    level.require(needed, type.getSimpleName());
                    writeRecord(out, members, value, level);
                },
                in -> readRecord(constructor, members, in));
    }

    /** Leaves out the members of higher levels, which are the last ones. */
    private static void writeRecord(WireWriter out, List<Member> members, Object value, FormatLevel level) {
        int count = members.size();
        while (count > 0 && !level.allows(members.get(count - 1).declared().level())) {
            RecordMember omitted = members.get(--count).declared();
            if (!omitted.optional()) {
                omitted.requireWritable(value, level);
            }
        }
        out.writeVarInt(count);
        for (Member member : members.subList(0, count)) {
            member.codec().at(level).writeNullable(out, member.declared().valueIn(value));
        }
    }

    private static Object readRecord(Constructor<?> constructor, List<Member> members, WireReader in) {
        int count = in.readCount();
        if (count > members.size()
                || (count < members.size() && members.get(count).declared().level() == FormatLevel.OLDEST)) {
            throw new MalformedWireException(
                    constructor.getName() + " has " + count + " components; expected " + members.size());
        }
        @Nullable Object[] values = new Object[members.size()];
        for (int i = 0; i < values.length; i++) {
            Member member = members.get(i);
            values[i] = i < count
                    ? member.codec().readNullable(in)
                    : member.declared().emptyValue();
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new MalformedWireException(
                    "Invalid " + constructor.getName() + ": " + Objects.requireNonNullElse(e.getCause(), e), e);
        }
    }

    static <T> T named(Class<?> type, Map<String, T> known, String name) {
        T found = known.get(name);
        if (found == null) {
            throw new MalformedWireException("Unknown " + type.getSimpleName() + " '" + ErrorText.truncate(name) + "'");
        }
        return found;
    }

    private static IllegalArgumentException unsupported(Type type) {
        return new IllegalArgumentException("Cannot encode values of type " + type.getTypeName());
    }

    private record Member(RecordMember declared, ValueCodec<Object> codec) {

        static Member of(RecordMember declared) {
            Type type = declared.accessor().getGenericReturnType();
            boolean isLive = type.equals(Message.class) && declared.accessor().getDeclaringClass() == LiveMessage.class;
            return new Member(declared, isLive ? BasicCodecs.LIVE_MESSAGE : DerivedCodecs.of(type));
        }
    }
}
