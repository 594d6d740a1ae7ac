package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.fixture.OverLink;

@OverLink
class RecoveryOrderOverLinkTest extends RecoveryOrderTest {}
