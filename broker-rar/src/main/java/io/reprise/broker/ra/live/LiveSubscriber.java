package io.reprise.broker.ra.live;

import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicFilter;

/**
 * What a {@link LiveSource} needs to subscribe.
 *
 * @param ready called when an event is available or the subscription has ended
 */
record LiveSubscriber(VpnSpi vpn, TopicFilter topic, String clientName, ResumePosition position, Runnable ready) {}
