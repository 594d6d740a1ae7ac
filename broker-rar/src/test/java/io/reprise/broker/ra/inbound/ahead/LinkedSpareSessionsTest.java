package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.engine.fixture.OverLink;
import org.junit.jupiter.api.Tag;

@OverLink
@Tag("slow")
class LinkedSpareSessionsTest extends SpareSessionsTest {}
