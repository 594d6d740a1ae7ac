package io.reprise.broker.model.spi.artemis;

import java.util.regex.Pattern;

/** Decides what a bean's destination means if JNDI does not know it, for the adapter and the {@code reprise} command. */
public final class JndiPrefix {
    private static final String NAMESPACE = "java:/?((jboss/exported|jboss|global|app|module|comp/env|comp)/)?";
    private static final Pattern PREFIX =
            Pattern.compile("^/?((" + NAMESPACE + "(jms/)?|jms/)(queues?/|topics?/)?|queue/|topic/)");

    private JndiPrefix() {}

    /** Returns {@code orders/eu} for {@code java:/jms/queue/orders/eu}, and for {@code orders/eu} itself. */
    public static String removeFrom(String name) {
        return PREFIX.matcher(name).replaceFirst("");
    }

    /** Returns the text after the last slash, which is all that Artemis and Reprise 1.x use. */
    public static String lastPartOf(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }
}
