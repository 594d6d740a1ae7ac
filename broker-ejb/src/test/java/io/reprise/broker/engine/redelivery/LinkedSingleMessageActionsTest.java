package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.fixture.OverLink;

/** The consumer and the administrator are on a cluster node that does not own the VPN. */
@OverLink
class LinkedSingleMessageActionsTest extends SingleMessageActionsTest {}
