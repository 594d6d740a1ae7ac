package io.reprise.broker.web.server;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.msc.service.ServiceActivator;
import org.jboss.msc.service.ServiceActivatorContext;

/**
 * Installs the aliases that {@code reprise-setup.cli} recorded in system properties. WildFly calls it while it deploys the web
 * module, before that module binds the default factory for which applications wait. The aliases end with the module.
 */
public final class ArtemisRedirection implements ServiceActivator {
    private static final String PLAIN = "reprise.factory.plain.";
    private static final String POOLED = "reprise.factory.pooled.";
    private static final String TARGET = "reprise.factory.target.";
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    @Override
    public void activate(ServiceActivatorContext context) {
        Properties properties = System.getProperties();
        factoryTargets(properties).forEach((name, target) -> FactoryAlias.install(context, name, target));
        adapters(properties).forEach(name -> AdapterAlias.install(context, name));
    }

    /** Maps each JNDI name that Artemis gave up to the Reprise factory that serves it. {@code jboss-web.xml} binds the standard names. */
    static Map<String, String> factoryTargets(Properties properties) {
        Map<String, String> targets = new TreeMap<>();
        factories(properties, PLAIN)
                .flatMap(factory -> entries(properties.getProperty(PLAIN + factory)))
                .forEach(name -> targets.put(name, "java:/jms/RepriseUnmanagedConnectionFactory"));
        factories(properties, POOLED)
                .forEach(factory -> entries(properties.getProperty(POOLED + factory))
                        .forEach(name ->
                                targets.put(name, properties.getProperty(TARGET + factory, "java:/jms/RepriseJmsXA"))));
        List.of("reprise.jndi.default", "reprise.jndi.managed", "reprise.jndi.unmanaged")
                .forEach(key -> targets.remove(properties.getProperty(key, "")));
        return targets;
    }

    /** Returns the pooled factories whose beans go to Reprise. Each pooled factory is also an adapter of the same name. */
    static Set<String> adapters(Properties properties) {
        Set<String> adapters = new TreeSet<>();
        if (Boolean.parseBoolean(properties.getProperty("reprise.artemis.redirectBeans"))) {
            adapters.add("activemq-ra");
            factories(properties, POOLED).forEach(adapters::add);
        }
        return adapters;
    }

    private static Stream<String> factories(Properties properties, String prefix) {
        return properties.stringPropertyNames().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()));
    }

    /** Parses a list as WildFly's CLI prints it: {@code ["java:/a","java:/b"]}. */
    private static Stream<String> entries(String list) {
        return QUOTED.matcher(list).results().map(match -> match.group(1));
    }
}
