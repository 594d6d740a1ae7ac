package io.reprise.broker.engine.compat;

import io.reprise.broker.engine.vpn.OverLink;

@OverLink
class ReleasedConsumerApiOverLinkTest extends ReleasedConsumerApiTest {}
