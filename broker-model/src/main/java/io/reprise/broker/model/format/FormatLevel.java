package io.reprise.broker.model.format;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.forwarding.SinceLevel;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.stream.Stream;

/** A set of stored and link formats. A broker reads all levels that it knows, and writes only its database's (docs/upgrading.md). */
public enum FormatLevel {
    /** Stands for levels 1 to 6 of releases 1.x, up to schema V30. They are only read. */
    SIX,
    /** Release 2.0: schema V31 and later. */
    SEVEN;

    /** The level of a format that declares none. */
    public static final FormatLevel OLDEST = SIX;

    /** The lowest level at which this release runs. The formats of lower ones are only read. */
    public static final FormatLevel MINIMUM = SEVEN;

    public static final FormatLevel LATEST = SEVEN;

    private static final ClassValue<List<FormatLevel>> OF_CONSTANTS = new ClassValue<>() {
        @Override
        protected List<FormatLevel> computeValue(Class<?> type) {
            return Stream.of(type.getEnumConstants())
                    .map(constant -> of(declarationOf((Enum<?>) constant)))
                    .toList();
        }
    };

    /** Returns the level that stands for this number, or throws {@code NOT_SUPPORTED}. */
    public static FormatLevel numbered(int number) {
        return Stream.of(values())
                .filter(level -> level.number() >= number)
                .findFirst()
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_SUPPORTED,
                        "This broker supports format levels up to " + LATEST.number() + ", not " + number));
    }

    /** Returns the level that a declaration's {@link SinceLevel} names, or the oldest. */
    public static FormatLevel of(AnnotatedElement declaration) {
        SinceLevel since = declaration.getAnnotation(SinceLevel.class);
        return since == null ? OLDEST : numbered(since.value());
    }

    public static FormatLevel ofConstant(Enum<?> constant) {
        return OF_CONSTANTS.get(constant.getDeclaringClass()).get(constant.ordinal());
    }

    /** Returns the field that carries an enum constant's annotations. */
    public static AnnotatedElement declarationOf(Enum<?> constant) {
        try {
            return constant.getDeclaringClass().getField(constant.name());
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }

    public int number() {
        return ordinal() + 6;
    }

    /** Returns whether the formats of the given level may be written at this one. */
    public boolean allows(FormatLevel needed) {
        return compareTo(needed) >= 0;
    }

    /**
     * Throws {@code NOT_ALLOWED}, naming the command that raises the level, unless this level {@link #allows} the needed one.
     *
     * @param feature the subject of the error's first sentence
     */
    public void require(FormatLevel needed, String feature) {
        if (!allows(needed)) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    feature + " needs format level " + needed.number() + ", but the database is at level " + number()
                            + ". Upgrade all nodes, then run 'reprise upgrade finalize'");
        }
    }

    /** Like {@link #require}, for the level of an enum constant. */
    public void requireConstant(Enum<?> constant) {
        FormatLevel needed = ofConstant(constant);
        if (!allows(needed)) {
            require(needed, constant.getDeclaringClass().getSimpleName() + " " + constant.name());
        }
    }
}
