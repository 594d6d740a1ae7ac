package io.reprise.broker.ra.inbound.advice;

import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist.Report;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.inbound.activation.BeanProfile;
import io.reprise.broker.ra.server.ConfiguredPools;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.ServerPool;
import io.reprise.broker.ra.server.UsedResources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The items of the production checklist that concern the server's datasources and bean pools. */
record PoolAdvice(List<BeanProfile> beans, Report report) {
    private static final Duration MAX_RECOVERY_PERIOD = Duration.ofSeconds(30);

    /** Checks one VPN's beans, and the datasources that no bean of another VPN is known to use. */
    void checkVpn(String vpnName) throws Exception {
        List<BeanProfile> own =
                beans.stream().filter(bean -> bean.isIn(vpnName)).toList();
        if (own.isEmpty()) {
            return;
        }
        checkBeanPools(own);
        checkAtomicity(own);
        Set<String> names = new TreeSet<>();
        own.stream().flatMap(BeanProfile::resources).forEach(names::add);
        beans.stream()
                .filter(bean -> !bean.isIn(vpnName))
                .flatMap(BeanProfile::resources)
                .forEach(names::remove);
        checkDataSources(names);
    }

    /** Checks the transaction manager and all datasources. */
    void check() throws Exception {
        checkRecovery();
        checkPrepare();
        checkJta();
        checkXaSetting("same-rm-override", true, "other resources join its branch and are never asked to commit");
        checkXaSetting("wrap-xa-resource", false, "the broker cannot identify its branches");
        checkXaSetting("no-recovery", true, "XA recovery cannot reach it");
        ConfiguredPools.mariaDbXaOfAgroal().forEach(name -> reportSwitchover(name, "It belongs to datasources-agroal"));
        Set<String> names = new TreeSet<>(ConfiguredPools.dataSources());
        beans.stream().flatMap(BeanProfile::resources).forEach(names::add);
        checkDataSources(names);
    }

    private void checkDataSources(Set<String> names) throws Exception {
        Set<String> inMemory = ConfiguredPools.inMemoryDataSources();
        for (String name : names) {
            Optional<ServerPool> pool = ConfiguredPools.named(name);
            if (pool.isPresent()) {
                checkSize(name, pool.get().maxSize());
                checkDriver(name, pool.get().xaDriverClass());
                String missing = pool.get().missingValidation();
                if (!missing.isEmpty() && !inMemory.contains(name)) {
                    report.add(AdviceCode.DATASOURCE_UNVALIDATED, name, "It lacks " + missing + ".");
                }
            }
        }
    }

    private void checkAtomicity(List<BeanProfile> own) {
        Set<String> ofAgroal = ConfiguredPools.nonXaOfAgroal();
        for (BeanProfile bean : own) {
            UsedResources used = bean.usedResources();
            used.names().stream()
                    .filter(name -> used.nonXaNames().contains(name) || ofAgroal.contains(name))
                    .filter(name -> !name.equals(bean.sharedResource()))
                    .forEach(name -> report.add(
                            AdviceCode.DATASOURCE_NOT_ATOMIC,
                            bean.className(),
                            name + " is neither XA nor shared, so a crash can repeat the bean's writes."));
        }
    }

    private void checkJta() {
        if (!beans.isEmpty()) {
            ConfiguredPools.dataSourcesWithoutJta()
                    .forEach(name -> report.add(
                            AdviceCode.DATASOURCE_NOT_ATOMIC,
                            name,
                            "It has jta=false. If a bean writes through it, each redelivery repeats those writes."));
        }
    }

    private void checkXaSetting(String attribute, boolean unsafe, String effect) {
        ConfiguredPools.xaDataSourcesWith(attribute, unsafe)
                .forEach(name -> report.add(
                        AdviceCode.XA_COMMIT_UNPROTECTED,
                        name,
                        "It has " + attribute + "=" + unsafe + ", so " + effect
                                + ". An interrupted commit can lose its rows, or leave them prepared."));
    }

    private void checkDriver(String name, String xaDriverClass) {
        if (xaDriverClass.startsWith("com.mysql.")) {
            reportSwitchover(name, "It uses MySQL's driver");
        } else if (xaDriverClass.startsWith("org.mariadb.") && !ServerTransactions.HOOK_CONNECTIONS.read()) {
            reportSwitchover(name, ServerTransactions.HOOK_CONNECTIONS.name() + " is false");
        }
    }

    private void reportSwitchover(String name, String cause) {
        report.add(
                AdviceCode.SWITCHOVER_UNPROTECTED,
                name,
                cause + ", so a switchover to a MariaDB replica can lose the rows of an acknowledged message.");
    }

    private void checkSize(String name, int connections) {
        int sessions = beans.stream()
                .filter(bean -> bean.resources().anyMatch(name::equals))
                .mapToInt(BeanProfile::sessions)
                .sum();
        if (connections < sessions) {
            report.add(
                    AdviceCode.DATASOURCE_TOO_SMALL,
                    name,
                    "It has " + connections + " connections for " + sessions + " sessions.");
        }
    }

    private void checkBeanPools(List<BeanProfile> own) {
        Map<String, Integer> sizes = ConfiguredPools.beanPoolSizes();
        for (BeanProfile bean : own) {
            int instances = sizes.getOrDefault(bean.className(), Integer.MAX_VALUE);
            if (instances < bean.sessions()) {
                report.add(
                        AdviceCode.BEAN_POOL_TOO_SMALL,
                        bean.className(),
                        "Its pool has " + instances + " instances for " + bean.sessions() + " sessions.");
            }
        }
    }

    private void checkPrepare() throws Exception {
        if (NarayanaLog.OF_SERVER.preparesAsynchronously() && ConfiguredPools.hasXaDataSource()) {
            report.add(
                    AdviceCode.ASYNC_PREPARE,
                    "WildFly",
                    "A shared transaction on an XA datasource needs two phases instead of one.");
        }
    }

    private void checkRecovery() throws Exception {
        Duration period = NarayanaLog.OF_SERVER.recoveryPeriod();
        if (period.compareTo(MAX_RECOVERY_PERIOD) > 0 && ConfiguredPools.hasXaDataSource()) {
            report.add(
                    AdviceCode.SLOW_XA_RECOVERY,
                    "WildFly",
                    "Recovery runs every " + period.toSeconds()
                            + " s, and interrupted transactions keep their rows locked until then.");
        }
    }
}
