package io.reprise.broker.engine.change;

import io.reprise.broker.engine.fixture.OverLink;

/** The owner must learn which attributes the caller on another node has set. */
@OverLink
class RetryDefaultsOverLinkTest extends RetryDefaultsTest {}
