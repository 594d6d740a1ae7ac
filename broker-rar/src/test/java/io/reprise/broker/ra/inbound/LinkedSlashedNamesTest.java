package io.reprise.broker.ra.inbound;

import io.reprise.broker.engine.fixture.OverLink;

@OverLink
class LinkedSlashedNamesTest extends SlashedNamesTest {}
