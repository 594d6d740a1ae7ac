package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.access.SubscribeRightTest;
import io.reprise.broker.engine.fixture.OverLink;

/** The same rules for a client on a node that does not own the VPN. */
@OverLink
class LinkedSubscribeRightTest extends SubscribeRightTest {}
