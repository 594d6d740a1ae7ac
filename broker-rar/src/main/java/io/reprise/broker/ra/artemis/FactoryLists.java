package io.reprise.broker.ra.artemis;

import io.reprise.broker.ra.server.ManagementResource;
import io.reprise.broker.ra.server.ServerController;
import io.reprise.broker.ra.server.ServerNaming;
import io.reprise.broker.ra.server.ServerObject;
import io.reprise.broker.ra.server.ServerServices;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import javax.naming.NamingException;

/**
 * The deserialization lists of the Artemis factories whose names, or beans, {@code reprise-setup.cli} has given to Reprise. A read that fails
 * throws an {@code IllegalStateException}, so that nothing is deserialized unchecked. Thread-safe.
 */
public final class FactoryLists implements Supplier<List<ClassLists>> {
    /** For beans and pooled connections. */
    public static final FactoryLists POOLED =
            new FactoryLists("pooled", "pooled-connection-factory", "activemq-ra", "java:/ArtemisXA");

    public static final FactoryLists PLAIN =
            new FactoryLists("plain", "connection-factory", "InVmConnectionFactory", "java:/ArtemisConnectionFactory");

    private final String kind;
    private final String resourceType;
    private final String stockName;
    private final String stockJndiName;
    private final CachedRead<List<ClassLists>> cache = new CachedRead<>();

    private FactoryLists(String kind, String resourceType, String stockName, String stockJndiName) {
        this.kind = kind;
        this.resourceType = resourceType;
        this.stockName = stockName;
        this.stockJndiName = stockJndiName;
    }

    /** The management model cannot be read during the boot, so the factories themselves answer then. */
    @Override
    public List<ClassLists> get() {
        if (!ServerServices.isInServer()) {
            return List.of();
        }
        if (ServerController.isBooting()) {
            return redirected().stream().map(this::ofBoundFactory).toList();
        }
        return cache.get(ServerController.modelVersion(), this::ofModel);
    }

    private Set<String> redirected() {
        String prefix = "reprise.factory." + kind + ".";
        Set<String> names = new TreeSet<>();
        System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith(prefix))
                .forEach(key -> names.add(key.substring(prefix.length())));
        return names;
    }

    /** WildFly translates the attributes' older names into these. */
    private List<ClassLists> ofModel() {
        return redirected().stream()
                .flatMap(name -> ManagementResource.ROOT.find(
                        "subsystem=messaging-activemq/server=default/" + resourceType + "=" + name))
                .map(factory -> ClassLists.ofArtemis(
                        String.join(",", factory.texts("deserialization-allow-list")),
                        String.join(",", factory.texts("deserialization-block-list"))))
                .toList();
    }

    private ClassLists ofBoundFactory(String name) {
        String jndiName = name.equals(stockName) ? stockJndiName : "java:/Artemis/" + kind + "/" + name;
        try {
            return of(ServerNaming.lookup(jndiName));
        } catch (NamingException e) {
            throw new IllegalStateException(
                    "The deserialization lists of the " + resourceType + " " + name
                            + " are unknown until it has started",
                    e);
        }
    }

    /** Returns the lists of one of Artemis's connection factories. Another provider's has none. */
    public static ClassLists of(Object factory) {
        ServerObject owner = new ServerObject(factory);
        if (owner.hasMethod("getResourceAdapter")) {
            owner = owner.call("getResourceAdapter");
        }
        return ClassLists.ofArtemis(
                list(owner, "Allow") + "," + list(owner, "White"), list(owner, "Deny") + "," + list(owner, "Black"));
    }

    /** Which of the getters exist depends on the version of Artemis. */
    private static String list(ServerObject owner, String kind) {
        String getter = "getDeserialization" + kind + "List";
        return owner.hasMethod(getter) ? owner.call(getter).text() : "";
    }
}
