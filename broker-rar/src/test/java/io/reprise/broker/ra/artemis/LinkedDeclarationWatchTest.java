package io.reprise.broker.ra.artemis;

import io.reprise.broker.engine.fixture.OverLink;

/** Runs the same cases on a node that does not own the VPN. */
@OverLink
class LinkedDeclarationWatchTest extends DeclarationWatchTest {}
