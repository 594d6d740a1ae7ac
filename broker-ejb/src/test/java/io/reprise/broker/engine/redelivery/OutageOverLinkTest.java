package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.fixture.OverLink;

@OverLink
class OutageOverLinkTest extends OutageTest {}
