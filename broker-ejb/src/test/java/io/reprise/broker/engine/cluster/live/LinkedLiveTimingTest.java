package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.live.LiveTimingTest;

/** Runs {@link LiveTimingTest} with a client on a cluster node that does not own the VPN. */
@OverLink
class LinkedLiveTimingTest extends LiveTimingTest {}
