package io.reprise.broker.ra.server;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The datasources and bean pools in the management model. Datasources are given by their JNDI names. Stateless. */
public final class ConfiguredPools {
    private static final String PLAIN = "subsystem=datasources/data-source=*";
    private static final String XA = "subsystem=datasources/xa-data-source=*";
    private static final String AGROAL_PLAIN = "subsystem=datasources-agroal/datasource=*";
    private static final String AGROAL_XA = "subsystem=datasources-agroal/xa-datasource=*";

    private ConfiguredPools() {}

    /** Returns those of the server's configuration, without the broker's own. */
    public static Set<String> dataSources() {
        return namesOf(Stream.of(PLAIN, XA, AGROAL_PLAIN, AGROAL_XA)
                .flatMap(ManagementResource.ROOT::find)
                .filter(pool -> !pool.name().equals("RepriseDS")));
    }

    /** Returns those whose connections cannot break, such as WildFly's example. */
    public static Set<String> inMemoryDataSources() {
        return namesOf(ManagementResource.ROOT
                .find(PLAIN)
                .filter(pool -> pool.text("connection-url").matches("jdbc:\\w+:mem(ory)?:.*")));
    }

    /** Returns those whose statements commit outside any JTA transaction. */
    public static Set<String> dataSourcesWithoutJta() {
        return namesOf(Stream.of(PLAIN, AGROAL_PLAIN)
                .flatMap(ManagementResource.ROOT::find)
                .filter(pool -> !pool.name().equals("RepriseDS") && !pool.isTrue("jta")));
    }

    /** Agroal presents these as XA resources. */
    public static Set<String> nonXaOfAgroal() {
        return namesOf(ManagementResource.ROOT.find(AGROAL_PLAIN));
    }

    /** Returns Agroal's XA datasources whose drivers can reach MariaDB. */
    public static Set<String> mariaDbXaOfAgroal() {
        return namesOf(ManagementResource.ROOT
                .find(AGROAL_XA)
                .filter(pool -> pool.text("connection-factory").matches("(?s).*jdbc:(mariadb|mysql):.*")));
    }

    private static Set<String> namesOf(Stream<ManagementResource> pools) {
        return pools.map(pool -> pool.text("jndi-name")).collect(Collectors.toSet());
    }

    /** Returns the enabled XA datasources of the datasources subsystem. */
    static List<ServerPool> xaPools() {
        return namesOf(ManagementResource.ROOT.find(XA)).stream()
                .flatMap(name -> named(name).stream())
                .toList();
    }

    /** Returns the XA datasources outside Agroal in which an attribute has this value. */
    public static Set<String> xaDataSourcesWith(String attribute, boolean value) {
        return namesOf(ironJacamarXa().filter(pool -> pool.text(attribute).equalsIgnoreCase(String.valueOf(value))));
    }

    private static Stream<ManagementResource> ironJacamarXa() {
        return Stream.concat(ManagementResource.ROOT.find(XA), ManagementResource.findInDeployments(XA));
    }

    public static boolean hasXaDataSource() {
        return Stream.concat(ironJacamarXa(), ManagementResource.ROOT.find(AGROAL_XA))
                .findAny()
                .isPresent();
    }

    /** Returns empty for a connection factory, a disabled datasource, and a name that only its application can resolve. */
    public static Optional<ServerPool> named(String jndiName) {
        try {
            return ServerNaming.lookup(jndiName) instanceof DataSource dataSource
                    ? Optional.of(new ServerPool(dataSource))
                    : Optional.empty();
        } catch (NamingException unbound) {
            return Optional.empty();
        }
    }

    /** Returns the limit on the instances of each pooled message-driven bean, by its class. Of several deployments, the largest counts. */
    public static Map<String, Integer> beanPoolSizes() {
        Map<String, Integer> sizes = new HashMap<>();
        ManagementResource.findInDeployments("subsystem=ejb3/message-driven-bean=*")
                .forEach(bean -> {
                    String size = bean.text("pool-max-size");
                    if (size.matches("[1-9]\\d*")) {
                        sizes.merge(bean.text("component-class-name"), Integer.parseInt(size), Math::max);
                    }
                });
        return sizes;
    }
}
