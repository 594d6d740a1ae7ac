package io.reprise.broker.engine.compat;

import io.reprise.broker.engine.fixture.OverLink;

@OverLink
class ReleasedConsumerApiOverLinkTest extends ReleasedConsumerApiTest {}
