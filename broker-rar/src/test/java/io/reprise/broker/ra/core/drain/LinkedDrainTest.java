package io.reprise.broker.ra.core.drain;

import io.reprise.broker.engine.fixture.OverLink;

/** Runs the same cases on a node that does not own the VPN. */
@OverLink
class LinkedDrainTest extends DrainTest {}
