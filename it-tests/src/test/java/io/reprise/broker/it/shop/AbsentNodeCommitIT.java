package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.shop.FaultyShop.Driver;
import io.reprise.broker.it.shop.FaultyShop.Step;
import io.reprise.broker.it.shop.app.OrderBean;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backup on one node, while the only node that knows of an unfinished commit is down. */
@Tag("system")
class AbsentNodeCommitIT {
    private static final String BACKUP = "restore-point create nightly --replace --exec true --queue ";

    @Test
    void aBackupWaitsForACrashedNodeButNotForAStoppedOrForgottenOne() throws Exception {
        try (FaultyShop shop = new FaultyShop(Driver.MARIADB, Duration.ZERO, Map.of(), 2, "")) {
            shop.start();
            ClusterNode worker = leaveTheBeansToTheSecondNode(shop);
            shop.orderWith(Step.COMMIT, Fault.CUT_DELIVER_LATE);
            awaitRefusal(shop, "an old database session");
            shop.backUpAnotherApplication();

            worker.server().kill();
            awaitRefusal(shop, "reprise nodes forget " + worker.name());

            shop.shop.command().run("nodes forget --yes " + worker.name()).ok();
            shop.shop.command().run(BACKUP + OrderBean.QUEUE).ok();

            worker.restart();
            awaitRefusal(shop, "has yet to commit in " + FaultyShop.DATASOURCE);
            shop.at(Step.COMMIT).dropDelayed();
            shop.shop.useNode(1);
            shop.awaitExactTables();

            shop.shop.useNode(0);
            worker.server().stop();
            shop.shop.command().run(BACKUP + OrderBean.QUEUE).ok();
        }
    }

    private static ClusterNode leaveTheBeansToTheSecondNode(FaultyShop shop) {
        shop.shop
                .broker()
                .createReplayLog("log", Map.of("maxSpoolUsage", 10, "ingressEnabled", true, "egressEnabled", true));
        shop.shop
                .command()
                .run("nodes hand-over " + shop.shop.cluster().node(0).name())
                .ok();
        shop.shop.server().management().undeploy("shop.war");
        shop.shop.useNode(1);
        return shop.shop.cluster().node(1);
    }

    private static void awaitRefusal(FaultyShop shop, String cause) {
        shop.shop.useNode(0);
        await().atMost(FaultyShop.TIMEOUT)
                .untilAsserted(() -> assertThat(shop.shop
                                .command()
                                .run(BACKUP + OrderBean.QUEUE + " --timeout 1s")
                                .failed(1))
                        .contains(cause));
    }
}
