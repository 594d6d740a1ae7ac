package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist.Report;
import io.reprise.broker.ra.server.ConfiguredPools;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.ServerPool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The items of the production checklist that concern the server's datasources and bean pools. */
record PoolAdvice(List<BeanProfile> beans, Report report) {
    private static final Duration MAX_RECOVERY_PERIOD = Duration.ofSeconds(30);

    void check() throws Exception {
        checkBeanPools();
        checkRecovery();
        checkPrepare();
        Set<String> names = new TreeSet<>(ConfiguredPools.dataSources());
        beans.stream().flatMap(BeanProfile::resources).forEach(names::add);
        Set<String> inMemory = ConfiguredPools.inMemoryDataSources();
        for (String name : names) {
            Optional<ServerPool> pool = ConfiguredPools.named(name);
            if (pool.isPresent()) {
                checkSize(name, pool.get().maxSize());
                String missing = pool.get().missingValidation();
                if (!missing.isEmpty() && !inMemory.contains(name)) {
                    report.add(AdviceCode.DATASOURCE_UNVALIDATED, name, "It lacks " + missing + ".");
                }
            }
        }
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

    private void checkBeanPools() {
        Map<String, Integer> sizes = ConfiguredPools.beanPoolSizes();
        for (BeanProfile bean : beans) {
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
