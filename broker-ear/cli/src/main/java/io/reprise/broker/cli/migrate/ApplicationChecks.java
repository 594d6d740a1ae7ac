package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Judges what an application declares, whether by annotation or in a descriptor. The adapters are the server's in-VM pooled factories. */
record ApplicationChecks(
        Set<String> adapters,
        String defaultAdapter,
        Destinations destinations,
        SecurityChecks security,
        FactoryChecks factories,
        Report report) {
    private static final String WHOLE_ADAPTER = "deployment.broker-ear.ear.broker-rar.rar";
    private static final Pattern MODULE = Pattern.compile("([^/!]+)\\.(?:ear|war|jar)(?=!?/)");

    /**
     * A definition of a destination or a connection factory.
     *
     * @param adapter the resource adapter that it names; empty for the default
     */
    record Definition(String file, String jndiName, String adapter, Map<String, String> properties) {}

    private boolean isArtemis(String adapter) {
        return adapter.isEmpty() || adapters.contains(adapter.replaceFirst("\\.rar$", ""));
    }

    private static boolean isReprise(String adapter) {
        return adapter.matches(".*#broker-rar(\\.rar)?");
    }

    void destination(Definition definition, String interfaceName, String destinationName) {
        destinations.jndiNames().bind(definition.jndiName());
        if (isReprise(definition.adapter())) {
            checkAdminObject(definition);
        }
        if (!isArtemis(definition.adapter())) {
            return;
        }
        String name = destinationName.isEmpty() ? generatedName(definition) : destinationName;
        String server = definition.properties().getOrDefault("server", "");
        if (interfaceName.endsWith(".Queue")) {
            boolean durable = Boolean.parseBoolean(definition.properties().getOrDefault("durable", "true"));
            destinations.addQueue(
                    definition.file(), server, name, definition.properties().getOrDefault("selector", ""), durable);
        } else {
            destinations.addTopic(definition.file(), server, name);
        }
    }

    private void checkAdminObject(Definition definition) {
        definition.properties().keySet().stream()
                .filter(name -> !name.matches("[nN]ame|[aA]ddress"))
                .sorted()
                .forEach(
                        name -> report.problem(
                                definition.file(),
                                new Finding(
                                        "destination definition " + definition.jndiName(),
                                        name,
                                        FactoryChecks.LACKS_PROPERTY,
                                        "Remove it, or remove resourceAdapter: a definition for Artemis works on Reprise too.")));
    }

    /** @param dependencies the value of a manifest's entry {@code Dependencies} */
    void manifest(String file, String dependencies) {
        if (dependencies.contains(WHOLE_ADAPTER)) {
            report.note(
                    file,
                    new Finding(
                            "Dependencies",
                            WHOLE_ADAPTER,
                            "The adapter's Netty, Qpid JMS and Artemis hide the application's own, and a remote bean cannot return a declared destination.",
                            "Replace it with deployment.broker-ear.ear.adapter."));
        }
    }

    /** WildFly names an unnamed destination after its application, module, component and JNDI name. A web module is one component. */
    private static String generatedName(Definition definition) {
        String file = definition.file();
        List<String> archives = MODULE.matcher(file.replaceFirst("/WEB-INF/.*", "/"))
                .results()
                .map(archive -> archive.group(1))
                .toList();
        if (archives.isEmpty()) {
            return definition.jndiName();
        }
        String module = archives.get(archives.size() - 1);
        String component =
                file.endsWith(".class") && !file.contains("/WEB-INF/") ? file.replaceAll(".*/|\\.class$", "") : module;
        return String.join("_", archives.get(0), module, component, definition.jndiName());
    }

    void factory(FactoryChecks.Factory factory) {
        String adapter = factory.definition().adapter();
        if (isArtemis(adapter)) {
            factories.onArtemis(factory);
        } else if (isReprise(adapter)) {
            factories.onReprise(factory);
        }
    }

    /** @param adapter the resource adapter that the bean names; empty for the default */
    void bean(String file, String name, String adapter, Map<String, String> activation) {
        if (!isArtemis(adapter.isEmpty() ? defaultAdapter : adapter)) {
            return;
        }
        Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        properties.putAll(activation);
        String bean = "bean " + name;
        String connector = properties.getOrDefault("connectorClassName", "");
        if (!connector.isEmpty() && !connector.contains("InVM")
                || Stream.of("discoveryAddress", "jgroupsFile", "jgroupsChannelName")
                        .anyMatch(properties::containsKey)) {
            report.note(
                    file,
                    new Finding(bean, "", "It stays on its remote Artemis.", "Nothing, unless that broker moves too."));
            return;
        }
        String user = properties.getOrDefault("user", properties.getOrDefault("userName", ""));
        String destination = properties.getOrDefault("destination", "");
        user(file, bean, user, "The bean receives nothing");
        deadQueueReader(file, bean, user, properties.getOrDefault("destinationLookup", destination));
        if (properties.getOrDefault("connectionParameters", "").contains("host=")) {
            report.problem(
                    file,
                    new Finding(
                            bean,
                            "connectionParameters",
                            "The bean consumes from Reprise, not from that host.",
                            "Add connectorClassName, or remove the property."));
        }
        String factory = properties.getOrDefault("connectionFactoryLookup", "");
        if (factory.matches("java:(app/|module/|jboss/exported/).*")) {
            report.problem(
                    file,
                    new Finding(
                            bean,
                            "connectionFactoryLookup=" + factory,
                            "The bean consumes from Reprise, whatever that factory connects to.",
                            "Remove the property, or name a factory in the server's configuration."));
        }
        if (destination.matches(".*(#|\\.\\*|\\*\\.).*")) {
            report.problem(
                    file,
                    new Finding(
                            bean,
                            "destination=" + destination,
                            "Artemis's wildcards match nothing.",
                            "Use topics with / between levels, and the wildcards * and >."));
        }
        destinations.jndiNames().bean(file, bean, properties);
        tuningProperties(file, bean, properties);
    }

    private void tuningProperties(String file, String bean, Map<String, String> properties) {
        IgnoredProperties.of(bean, properties).forEach(finding -> report.problem(file, finding));
        WaitingBeans.of(bean, properties).ifPresent(finding -> report.note(file, finding));
        if (properties.containsKey("consumerWindowSize")) {
            report.note(
                    file,
                    new Finding(
                            bean,
                            "consumerWindowSize",
                            "Reprise ignores the property. An idle session can take the messages that a slow one has prefetched.",
                            "Nothing, or set prefetch."));
        }
        Stream.of("useDLQ", "dLQMaxResent", "dLQJNDIName")
                .filter(properties::containsKey)
                .forEach(property -> report.note(
                        file,
                        new Finding(
                                bean,
                                property,
                                "Artemis ignores the property, but Reprise applies it.",
                                "Remove it if only the address-setting is meant to apply.")));
    }

    /** Checks the user that a part of an application logs in as; empty for none. */
    void user(String file, String element, String user, String consequence) {
        security.checkUser(file, element, user, consequence);
    }

    private void deadQueueReader(String file, String bean, String user, String destination) {
        if (!user.isEmpty()
                && !security.isAdministrator(user)
                && destination.matches("(.*[:/]|jms\\.queue\\.)?(DLQ|ExpiryQueue)")) {
            report.problem(
                    file,
                    new Finding(
                            bean,
                            "destination=" + destination,
                            "The bean receives nothing, because the user " + user + " may not read that queue.",
                            "Remove the user and password, or " + SecurityChecks.OPEN_DEAD_QUEUES));
        }
    }

    /** Reports the innermost archive once, however many of its files use the API. */
    void javaxUsedBy(String file) {
        report.problem(
                file.replaceFirst("(.*\\.[ewjrs]ar)!?/.*", "$1"),
                new Finding(
                        "use of javax.jms",
                        "",
                        "It cannot run in the same server as Reprise, which has only jakarta.jms.",
                        "Convert it to jakarta.jms, or keep it on its server and " + VersionCheck.USE_REMOTELY));
    }

    /** A note, because the class may only log the flag. */
    void redeliveredFlagReadBy(String file) {
        report.note(
                file,
                new Finding(
                        "use of JMSRedelivered",
                        "",
                        "A delivery that a crash interrupted comes again with this flag, where Artemis presents it as new.",
                        "If the class skips such messages, let it check whether their work was done instead."));
    }

    void artemisClassUsedBy(String file) {
        report.problem(
                file,
                new Finding(
                        "use of Artemis's classes",
                        "",
                        "Casts to them fail on Reprise's objects, and what they create or manage is Artemis's.",
                        "Use the standard API, or Reprise's management API."));
    }
}
