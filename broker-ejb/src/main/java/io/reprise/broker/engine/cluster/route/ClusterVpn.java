package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.send.BranchSteps;
import io.reprise.broker.engine.cluster.send.SendQueue;
import java.util.function.BooleanSupplier;

/** What this node keeps for one VPN, until that VPN is deleted. */
record ClusterVpn(
        OwnerRoute route, SendQueue sends, BranchSteps branches, RouteAlarms alarms, BooleanSupplier deleted) {}
