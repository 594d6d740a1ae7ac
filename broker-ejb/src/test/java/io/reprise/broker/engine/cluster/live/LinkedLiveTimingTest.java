package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.live.LiveTimingTest;

/** The same rules for a client on a node that does not own the VPN. */
@OverLink
class LinkedLiveTimingTest extends LiveTimingTest {}
