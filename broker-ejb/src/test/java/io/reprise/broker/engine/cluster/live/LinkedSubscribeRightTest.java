package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.access.SubscribeRightTest;
import io.reprise.broker.engine.fixture.OverLink;

/** Runs {@link SubscribeRightTest} with a client on a cluster node that does not own the VPN. */
@OverLink
class LinkedSubscribeRightTest extends SubscribeRightTest {}
