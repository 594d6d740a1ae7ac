package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.fixture.OverLink;

@OverLink
class ConsumerRisksOverLinkTest extends ConsumerRisksTest {}
