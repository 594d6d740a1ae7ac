package io.reprise.broker.web.receive;

import io.reprise.broker.engine.fixture.OverLink;

@OverLink
class LinkedJointMarkTest extends JointMarkTest {}
