package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.fixture.OverLink;
import org.junit.jupiter.api.Tag;

@OverLink
@Tag("slow")
class RequestAndReplyOverLinkTest extends RequestAndReplyTest {}
