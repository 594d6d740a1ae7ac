package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.fixture.OverLink;
import org.junit.jupiter.api.Tag;

@OverLink
@Tag("system")
class SlotOverLinkTest extends SlotTest {}
