package io.reprise.broker.cli.migrate;

import io.reprise.broker.cli.migrate.ApplicationChecks.Definition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.Index;
import org.jboss.jandex.Indexer;
import org.jspecify.annotations.Nullable;

/** Finds the messaging declarations in an application's classes and descriptors. No class is loaded. */
record ApplicationReader(ApplicationChecks checks, Expressions expressions) {
    /** Frameworks that refer to Artemis only in optional parts, and Artemis itself. */
    private static final Pattern LIBRARY = Pattern.compile(".*/org/(apache|springframework|jboss|wildfly)/.*");

    private static final Pattern ARTEMIS_CLASS = Pattern.compile("org/apache/activemq/artemis/");

    /** The classes and descriptors that {@link #read} takes. */
    static final Pattern FILES = Pattern.compile(
            ".*\\.class|.*/META-INF/MANIFEST\\.MF|(.*/)?([^/]*-jms|web|web-fragment|application|ejb-jar|jboss-ejb3)\\.xml");

    /** Libraries that refer to {@code javax.jms} only in optional parts, such as a log appender, and that API itself. */
    private static final Pattern OPTIONAL_JAVAX = Pattern.compile(
            ".*/lib/[^/]+\\.jar!?/(javax|ch/qos|io/opentelemetry|org/(apache|eclipse|hibernate|jboss|quartz|wildfly))/.*");

    /** The elements of a descriptor that name a class which the server loads. */
    private static final List<String> TYPE_ELEMENTS =
            List.of("messaging-type", "interface-name", "res-type", "resource-env-ref-type");

    void read(ApplicationFiles.Entry entry) {
        if (entry.location().endsWith(".class")) {
            readClass(entry);
            return;
        }
        if (entry.location().endsWith(".MF")) {
            readManifest(entry);
            return;
        }
        Xml root = Xml.parse(entry.location(), entry.content(), expressions);
        if (root.tag().equals("messaging-deployment")) {
            checks.destinations().jndiNames().bindAllIn(root);
            root.all("server").forEach(this::readDestinations);
        } else {
            readDescriptor(root);
        }
    }

    /** Not with the JDK's parser, because a library's malformed manifest is no reason to fail the check. */
    private void readManifest(ApplicationFiles.Entry entry) {
        new String(entry.content(), StandardCharsets.UTF_8)
                .replaceAll("\\R ", "")
                .lines()
                .filter(line -> line.startsWith("Dependencies:"))
                .forEach(line -> checks.manifest(entry.location(), line));
    }

    private void readDestinations(Xml server) {
        for (Xml queue : server.all("jms-destinations", "jms-queue")) {
            String selector = queue.all("selector").stream()
                    .map(each -> each.get("string"))
                    .findFirst()
                    .orElse("");
            boolean durable = !queue.childText("durable").equalsIgnoreCase("false");
            checks.destinations().addQueue(queue.file(), server.get("name"), queue.name(), selector, durable);
        }
        server.all("jms-destinations", "jms-topic")
                .forEach(topic -> checks.destinations().addTopic(topic.file(), server.get("name"), topic.name()));
    }

    private void readDescriptor(Xml root) {
        if (TYPE_ELEMENTS.stream()
                .flatMap(root::descendants)
                .anyMatch(type -> type.element().getTextContent().contains("javax.jms."))) {
            checks.javaxUsedBy(root.file());
        }
        root.descendants("jms-destination")
                .forEach(destination -> checks.destination(
                        definition(destination),
                        destination.childText("interface-name"),
                        destination.childText("destination-name")));
        root.descendants("jms-connection-factory").forEach(factory -> checks.factory(factory(factory)));
        root.descendants("message-driven").forEach(bean -> {
            String name = bean.childText("ejb-name");
            String adapter = root.descendants("resource-adapter-binding")
                    .filter(binding -> List.of(name, "*").contains(binding.childText("ejb-name")))
                    .map(binding -> binding.childText("resource-adapter-name"))
                    .findFirst()
                    .orElse("");
            checkBean(
                    root.file(),
                    name,
                    adapter,
                    properties(
                            bean.all("activation-config", "activation-config-property"),
                            "activation-config-property-"));
        });
    }

    /** The user is not resolved, because only its presence matters. */
    private static FactoryChecks.Factory factory(Xml element) {
        return new FactoryChecks.Factory(
                definition(element),
                element.childText("interface-name"),
                element.all("user").stream()
                        .anyMatch(user -> !user.element().getTextContent().isBlank()),
                FactoryChecks.REQUIRED_ELEMENTS.stream()
                        .filter(tag -> element.all(tag).isEmpty())
                        .toList());
    }

    private FactoryChecks.Factory factory(String file, AnnotationInstance annotation) {
        AnnotationValue user = annotation.value("user");
        return new FactoryChecks.Factory(
                definition(file, annotation),
                text(file, annotation, "interfaceName"),
                user != null && !user.asString().isEmpty(),
                List.of());
    }

    private static Definition definition(Xml element) {
        return new Definition(
                element.file(),
                element.childText("name"),
                element.childText("resource-adapter"),
                properties(element.all("property"), ""));
    }

    private static Map<String, String> properties(List<Xml> elements, String prefix) {
        Map<String, String> properties = new HashMap<>();
        for (Xml property : elements) {
            String name = property.childText(prefix + "name");
            String written = property.all(prefix + "value").stream()
                    .map(value -> value.element().getTextContent())
                    .findFirst()
                    .orElse("");
            properties.put(name, isRead(name) ? property.childText(prefix + "value") : written);
        }
        return properties;
    }

    /** Only the properties whose values a check needs are resolved, so that nobody has to pass a password to this command. */
    private static boolean isRead(String property) {
        return property.matches(
                "(?i)server|selector|durable|user(Name)?|destination(Lookup)?|connect.*|discoveryAddress|jgroups.*|useDLQ|dLQ.*"
                        + "|useJNDI|useLocalTx|preAcknowledge|enable1xPrefixes");
    }

    private void readClass(ApplicationFiles.Entry entry) {
        String constants = new String(entry.content(), StandardCharsets.ISO_8859_1);
        if (ARTEMIS_CLASS.matcher(constants).find()
                && !LIBRARY.matcher(entry.location()).matches()) {
            checks.artemisClassUsedBy(entry.location());
        }
        if (constants.contains("javax/jms/")
                && !OPTIONAL_JAVAX.matcher(entry.location()).matches()) {
            checks.javaxUsedBy(entry.location());
        }
        if (readsRedeliveredFlag(constants)
                && !LIBRARY.matcher(entry.location()).matches()) {
            checks.redeliveredFlagReadBy(entry.location());
        }
        if (constants.contains("/jms/JMS") || constants.contains("/ejb/MessageDriven;")) {
            index(entry).getKnownClasses().forEach(type -> readAnnotations(entry.location(), type));
        }
    }

    /** The API, and a class that implements a message, have the setter too. */
    private static boolean readsRedeliveredFlag(String constants) {
        return constants.contains("getJMSRedelivered") && !constants.contains("setJMSRedelivered");
    }

    private static Index index(ApplicationFiles.Entry entry) {
        try {
            Indexer indexer = new Indexer();
            indexer.index(new ByteArrayInputStream(entry.content()));
            return indexer.complete();
        } catch (IOException | RuntimeException e) {
            throw new UnreadableInputException(entry.location(), "it is not a valid class file (" + e + ")");
        }
    }

    private void readAnnotations(String file, ClassInfo type) {
        annotations(type, "jms.JMSDestinationDefinition")
                .forEach(destination -> checks.destination(
                        definition(file, destination),
                        text(file, destination, "interfaceName"),
                        text(file, destination, "destinationName")));
        annotations(type, "jms.JMSConnectionFactoryDefinition")
                .forEach(factory -> checks.factory(factory(file, factory)));
        type.annotations().stream()
                .filter(annotation -> annotation.name().toString().endsWith("jms.JMSPasswordCredential"))
                .forEach(credential -> checks.user(
                        file,
                        "JMSContext of " + type.simpleName(),
                        text(file, credential, "userName"),
                        "The context cannot connect"));
        annotations(type, "ejb.MessageDriven").forEach(bean -> {
            String adapter = annotations(type, "ejb3.annotation.ResourceAdapter")
                    .map(named -> text(file, named, "value"))
                    .findFirst()
                    .orElse("");
            Map<String, String> activation = new HashMap<>();
            nested(bean.value("activationConfig")).forEach(property -> {
                String name = text(file, property, "propertyName");
                activation.put(
                        name,
                        isRead(name)
                                ? text(file, property, "propertyValue")
                                : property.value("propertyValue").asString());
            });
            checkBean(file, type.simpleName(), adapter, activation);
        });
    }

    private void checkBean(String file, String name, String adapter, Map<String, String> activation) {
        checks.bean(file, name, adapter, WaitingBeans.resolve(file, activation, expressions));
    }

    /** Returns the annotations whose names end so, including repeated ones. */
    private static Stream<AnnotationInstance> annotations(ClassInfo type, String suffix) {
        return type.declaredAnnotations().stream().flatMap(annotation -> {
            String name = annotation.name().toString();
            if (name.endsWith(suffix + "s")) {
                return nested(annotation.value());
            }
            return name.endsWith(suffix) ? Stream.of(annotation) : Stream.empty();
        });
    }

    private static Stream<AnnotationInstance> nested(@Nullable AnnotationValue array) {
        return array == null ? Stream.empty() : Stream.of(array.asNestedArray());
    }

    private Definition definition(String file, AnnotationInstance annotation) {
        Map<String, String> properties = new HashMap<>();
        AnnotationValue pairs = annotation.value("properties");
        for (String pair : pairs == null ? new String[0] : pairs.asStringArray()) {
            String[] nameAndValue = pair.split("=", 2);
            if (nameAndValue.length == 2) {
                String name = nameAndValue[0];
                properties.put(name, isRead(name) ? expressions.resolve(file, nameAndValue[1]) : nameAndValue[1]);
            }
        }
        return new Definition(
                file, text(file, annotation, "name"), text(file, annotation, "resourceAdapter"), properties);
    }

    private String text(String file, AnnotationInstance annotation, String element) {
        AnnotationValue value = annotation.value(element);
        return value == null ? "" : expressions.resolve(file, value.asString());
    }
}
