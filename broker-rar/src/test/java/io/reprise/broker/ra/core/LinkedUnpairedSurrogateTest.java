package io.reprise.broker.ra.core;

import io.reprise.broker.engine.fixture.OverLink;

@OverLink
final class LinkedUnpairedSurrogateTest extends UnpairedSurrogateTest {}
