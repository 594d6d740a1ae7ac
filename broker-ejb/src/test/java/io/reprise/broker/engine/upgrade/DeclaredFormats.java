package io.reprise.broker.engine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.engine.cluster.management.ForwardedMethods;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import jakarta.persistence.Entity;
import jakarta.persistence.MappedSuperclass;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Describes the types, methods, attributes and columns that are stored or sent at a format level, one per line. */
final class DeclaredFormats {

    private static final String ROOT = "io.reprise.broker.";

    /** The types that hand-written codecs store. Their enums count by ordinal. */
    private static final List<String> STORED = List.of(
            "engine.log.EntryHead",
            "engine.slot.SlotUnit",
            "engine.state.BacklogRoles$Role",
            "engine.state.KeyTable$Kind",
            "engine.log.KeyDigest$Use",
            "engine.erasure.JobRecord$Phase",
            "model.replay.RestorePoint$Source",
            "model.replay.ReplayState",
            "model.message.DeliveryMode",
            "model.message.BodyKind",
            "model.message.Envelope",
            "model.spi.consumer.DeliveryAction");

    /** The types that hand-written codecs send. Their enums count by ordinal. */
    private static final List<String> SENT = List.of(
            "engine.cluster.NodeIdentity",
            "engine.cluster.link.PacketType",
            "engine.cluster.link.Frame",
            "engine.cluster.delivery.Command",
            "engine.cluster.delivery.Notice",
            "engine.cluster.send.Step",
            "engine.cluster.body.BodyRequest");

    /** The types whose derived codec is in no constant. */
    private static final List<String> ANSWERS = List.of(
            "engine.cluster.live.LiveCall$Batch",
            "engine.cluster.live.LiveCall$CursorState",
            "model.live.LiveStatistics");

    /** By package. An import takes a second, and every level needs the same ones. */
    private static final Map<String, List<Class<?>>> CLASSES = new HashMap<>();

    private final Set<String> lines = new TreeSet<>();
    private final Set<String> names = new TreeSet<>();
    private final FormatLevel level;

    private DeclaredFormats(FormatLevel level) {
        this.level = level;
    }

    static Set<String> describe(FormatLevel level) throws ClassNotFoundException {
        DeclaredFormats formats = stored(level);
        formats.addHandWritten(SENT);
        for (String name : ANSWERS) {
            formats.addType(Class.forName(ROOT + name), false);
        }
        ForwardedMethods.all().filter(formats::isReleased).forEach(formats::addMethod);
        formats.fieldsIn("engine.cluster")
                .filter(field -> field.getType() == ValueCodec.class)
                .forEach(field -> formats.addType(field.getGenericType(), false));
        formats.fieldsIn("model.store").filter(DeclaredFormats::isColumn).forEach(formats::addColumn);
        return formats.lines;
    }

    /** Returns what stored data refers to: each constant with its ordinal, each attribute, and each word of a choice. */
    static Set<String> storedNames() throws ClassNotFoundException {
        return stored(FormatLevel.LATEST).names;
    }

    private static DeclaredFormats stored(FormatLevel level) throws ClassNotFoundException {
        DeclaredFormats formats = new DeclaredFormats(level);
        formats.addHandWritten(STORED);
        Stream.of(VpnAttributes.ALL, ReplayLogAttributes.ALL).forEach(formats::addAttributes);
        formats.releasedConstants(EndpointKind.class)
                .forEach(kind -> formats.addAttributes(
                        EndpointSettings.defaults((EndpointKind) kind).values().declaration()));
        formats.releasedConstants(ObjectKind.class)
                .forEach(kind -> formats.addAttributes(((ObjectKind) kind).attributes()));
        return formats;
    }

    private void addHandWritten(List<String> types) throws ClassNotFoundException {
        for (String name : types) {
            Class<?> type = Class.forName(ROOT + name);
            if (isReleased(type.getNestHost())) {
                addType(type, true);
            }
        }
    }

    private Stream<Field> fieldsIn(String packageName) {
        return CLASSES.computeIfAbsent(packageName, DeclaredFormats::classesIn).stream()
                .filter(this::isReleased)
                .flatMap(type -> Stream.of(type.getDeclaredFields()));
    }

    private static List<Class<?>> classesIn(String packageName) {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages(ROOT + packageName).stream()
                        .filter(type -> !type.getPackageName().endsWith(".jgroups"))
                        .<Class<?>>map(JavaClass::reflect)
                        .toList();
    }

    /** Hibernate selects every field of an entity, so none can be excused by its level. */
    private static boolean isColumn(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return !Modifier.isStatic(field.getModifiers())
                && (owner.isAnnotationPresent(Entity.class) || owner.isAnnotationPresent(MappedSuperclass.class));
    }

    private void addColumn(Field field) {
        lines.add("column " + name(field.getDeclaringClass()) + "." + field.getName() + ": " + name(field.getType()));
    }

    private void addMethod(Method method) {
        List<Type> types = Stream.concat(
                        Stream.of(method.getGenericParameterTypes()), Stream.of(method.getGenericReturnType()))
                .toList();
        lines.add("method " + ForwardedMethods.signature(method) + ": "
                + types.stream().map(DeclaredFormats::name).toList());
        types.forEach(type -> addType(type, false));
    }

    private void addAttributes(AttributeList list) {
        for (Attribute<?> attribute : list.all()) {
            if (level.allows(attribute.level())) {
                String name = "attribute " + list.ofWhat() + "." + attribute.name();
                List<String> words =
                        attribute.type() instanceof AttributeType.Choice<?> choice ? releasedWords(choice) : List.of();
                names.add(name);
                words.forEach(word -> names.add(name + " = " + word));
                lines.add(name + " = '" + list.defaults().toStoredMap().get(attribute.name()) + "': "
                        + (words.isEmpty() ? attribute.allowed() : words));
            }
        }
    }

    private <E extends Enum<E>> List<String> releasedWords(AttributeType.Choice<E> choice) {
        return releasedConstants(choice.type())
                .map(choice.type()::cast)
                .map(choice.word())
                .toList();
    }

    private void addType(Type type, boolean byOrdinal) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> addType(argument, byOrdinal));
        } else if (type instanceof Class<?> plain && isReleased(plain)) {
            if (plain.isEnum()) {
                addEnum(plain, byOrdinal);
            } else if (plain.isRecord()) {
                addRecord(plain, byOrdinal);
            } else if (plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(permitted -> addType(permitted, byOrdinal));
            }
        }
    }

    private void addEnum(Class<?> type, boolean byOrdinal) {
        releasedConstants(type)
                .forEach(constant ->
                        names.add("constant " + name(type) + " " + constant.ordinal() + " " + constant.name()));
        List<String> sorted = releasedConstants(type).map(Enum::name).sorted().toList();
        lines.add("enum " + name(type) + ": "
                + (byOrdinal
                        ? releasedConstants(type)
                                .map(constant -> constant.ordinal() + " " + constant.name())
                                .toList()
                        : sorted));
        for (Field constant : type.getFields()) {
            SinceLevel since = constant.getAnnotation(SinceLevel.class);
            if (since != null
                    && since.value() == level.number() + 1
                    && (type == ErrorCode.class || !since.fallback().isEmpty())) {
                assertThat(since.fallback()).as("the fallback of %s", constant).isIn(sorted);
            }
        }
    }

    private void addRecord(Class<?> type, boolean byOrdinal) {
        List<String> members = new ArrayList<>();
        RecordComponent[] components = type.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            if (isReleased(components[i])) {
                assertThat(members)
                        .as("the new components of %s come last", type)
                        .hasSize(i);
                members.add(name(components[i].getGenericType()) + " " + components[i].getName());
                addType(components[i].getGenericType(), byOrdinal);
            }
        }
        lines.add("record " + name(type) + ": " + members);
    }

    private Stream<Enum<?>> releasedConstants(Class<?> type) {
        return Stream.of(type.getEnumConstants())
                .<Enum<?>>map(constant -> (Enum<?>) constant)
                .filter(constant -> level.allows(FormatLevel.ofConstant(constant)));
    }

    private boolean isReleased(AnnotatedElement declaration) {
        return level.allows(FormatLevel.of(declaration));
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("\\b[a-z]+\\.", "");
    }
}
