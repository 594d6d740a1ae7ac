package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.artemis.ArtemisStore;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Raises {@code messages-left-behind} for each destination whose messages are where no application will receive them. */
record LeftBehindAlarms(DefaultVpn vpn, boolean replaceMode, InstantSource clock) {
    private static final int MAX_HOLDS = 1_000;

    void update(List<ArtemisStore> stores) {
        boolean movingBack = DrainNote.of(stores.get(0)).disabledVpn() && !vpn.isEnabled();
        vpn.broker()
                .shared(Alarms.class, Alarms::new)
                .set(
                        AlarmCode.MESSAGES_LEFT_BEHIND,
                        Broker.DEFAULT_VPN,
                        movingBack ? inReprise() : inArtemis(stores),
                        clock.instant());
    }

    private Map<String, String> inReprise() {
        return vpn.transfers().backlogs().stream()
                .filter(backlog -> backlog.allMessages() > 0)
                .collect(Collectors.toMap(
                        backlog -> backlog.key().toString(),
                        backlog -> "Messages of " + backlog.key() + " still in Reprise: " + backlog.allMessages()
                                + ". Run 'reprise migrate drain --back' before you uninstall."));
    }

    /** In coexist mode Artemis is still in use, so only a subscription that has moved counts. */
    private Map<String, String> inArtemis(List<ArtemisStore> stores) {
        Map<String, String> details = new TreeMap<>();
        stores.stream()
                .flatMap(store -> store.queues().stream())
                .filter(queue -> queue.messages() > 0 && queue.consumers() == 0)
                .forEach(queue -> {
                    EndpointKey endpoint = Pairing.keyOf(queue);
                    if (replaceMode || (queue.subscription() && vpn.has(endpoint))) {
                        details.put(
                                endpoint.toString(),
                                "Messages of " + endpoint + " waiting in Artemis: " + queue.messages()
                                        + ". Move them with 'reprise migrate drain'.");
                    }
                });
        // Usually there is no hold, which the first name shows.
        if (holds(1).findAny().isPresent()) {
            holds(MAX_HOLDS)
                    .forEach(name -> details.put(
                            name,
                            "New messages wait on '" + name
                                    + "' until 'reprise migrate drain' has moved the older ones."));
        }
        return details;
    }

    private Stream<String> holds(int limit) {
        return vpn.endpoints().endpoints(EndpointKind.QUEUE, EndpointKey.STAGING_PREFIX, limit).stream()
                .map(EndpointView::name)
                .filter(name -> name.startsWith(EndpointKey.STAGING_PREFIX));
    }
}
