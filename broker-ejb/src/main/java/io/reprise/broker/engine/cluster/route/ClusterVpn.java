package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.send.BranchSteps;
import io.reprise.broker.engine.cluster.send.SendQueue;
import java.util.function.BooleanSupplier;

/** This node's routing state for one VPN, kept until that VPN is deleted. */
record ClusterVpn(
        OwnerRoute route, SendQueue sends, BranchSteps branches, RouteAlarms alarms, BooleanSupplier deleted) {}
