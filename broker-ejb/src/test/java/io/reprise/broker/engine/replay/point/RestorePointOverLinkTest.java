package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.fixture.OverLink;
import org.junit.jupiter.api.Tag;

@OverLink
@Tag("system")
class RestorePointOverLinkTest extends RestorePointTest {}
