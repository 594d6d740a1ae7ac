package io.reprise.broker.web.openapi;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.web.management.ManagedObjects;
import io.reprise.broker.web.management.ManagedObjects.ManagedObject;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the schemas of the management API's objects from the resources' declarations. Stateless.
 *
 * <p>A setting's default appears in its description. As a schema {@code default}, it would be wrong for PATCH, and for
 * responses from which {@code select} removed the attribute.
 */
final class ObjectSchemas {
    /** The schemas of the items of the attributes that list objects. */
    private static final Map<String, String> ITEMS = Map.of(
            "events",
            "MonitorMsgVpnMsgEvent",
            "outcomes",
            "MonitorMsgVpnMsgOutcome",
            "risks",
            "RecoveryRisk",
            "texts",
            "MonitorMsgVpnQueueDeadLetterText");

    private ObjectSchemas() {}

    static Map<String, Schema<?>> all() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        ManagedObjects.bySchema().forEach((name, object) -> schemas.put(name, schema(name, object)));
        return schemas;
    }

    private static Schema<?> schema(String name, ManagedObject object) {
        Schema<?> schema = new ObjectSchema();
        object.columns().types().forEach((attribute, type) -> {
            if (!attribute.endsWith(".count")) {
                schema.addProperty(attribute, field(name, object, attribute, type));
            }
        });
        if (!name.startsWith("Monitor")) {
            object.settings().stream()
                    .filter(Attribute::isSecret)
                    .forEach(secret -> schema.addProperty(
                            secret.name(), settingSchema(secret).writeOnly(true)));
        }
        return schema;
    }

    private static Schema<?> field(String schema, ManagedObject object, String attribute, Class<?> type) {
        if (ITEMS.containsKey(attribute)) {
            return new ArraySchema()
                    .items(Fields.reference(ITEMS.get(attribute)))
                    .description(AttributeDescriptions.of(schema, attribute));
        }
        Optional<Attribute<?>> setting = object.settings().stream()
                .filter(declared -> declared.name().equals(attribute))
                .findFirst();
        return setting.<Schema<?>>map(ObjectSchemas::settingSchema)
                .orElseGet(() -> typeSchema(type).description(AttributeDescriptions.of(schema, attribute)));
    }

    private static Schema<?> settingSchema(Attribute<?> setting) {
        Schema<?> schema = constrainedSchema(setting.type());
        schema.addExtension("x-default", defaultValue(setting));
        schema.addExtension("x-summary", setting.text());
        if (setting.isUnlimitedAtZero()) {
            schema.addExtension("x-unlimited", 0);
        }
        if (!setting.unit().isEmpty()) {
            schema.addExtension("x-unit", setting.unit());
        }
        return schema.description(
                setting.text() + " Allowed: " + setting.allowed() + ". Default: " + defaultText(setting) + ".");
    }

    private static <T> Object defaultValue(Attribute<T> setting) {
        return setting.write(setting.defaultValue());
    }

    private static String defaultText(Attribute<?> setting) {
        Object value = defaultValue(setting);
        return value.equals("") ? "empty" : value.toString();
    }

    private static Schema<?> constrainedSchema(AttributeType<?> type) {
        if (type instanceof AttributeType.Flag) {
            return new BooleanSchema();
        }
        if (type instanceof AttributeType.Whole whole) {
            return Fields.integer(whole.min(), whole.max());
        }
        if (type instanceof AttributeType.Text text) {
            return new StringSchema().maxLength(text.maxCharacters());
        }
        if (type instanceof AttributeType.Choice<?> choice) {
            return new StringSchema()
                    ._enum(Arrays.stream(choice.type().getEnumConstants())
                            .map(value -> externalName(choice, value))
                            .toList());
        }
        return type.allowed().startsWith("none, ") ? new Schema<>() : new StringSchema();
    }

    @SuppressWarnings("unchecked") // the constants belong to the choice's enum type
    private static <E extends Enum<E>> String externalName(AttributeType.Choice<E> choice, Enum<?> value) {
        return choice.word().apply((E) value);
    }

    private static Schema<?> typeSchema(Class<?> type) {
        if (type == Boolean.class) {
            return new BooleanSchema();
        }
        if (type == Long.class) {
            return new IntegerSchema().format("int64");
        }
        if (type == List.class) {
            return new ArraySchema().items(new StringSchema());
        }
        if (type == Map.class) {
            return new ObjectSchema().additionalProperties(new Schema<>());
        }
        return type == String.class ? new StringSchema() : new Schema<>();
    }
}
