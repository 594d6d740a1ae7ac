package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.AdministrationSpi;
import java.util.Map;
import java.util.Optional;

/** An object that has settings. */
sealed interface Target {
    AttributeList table();

    /** Returns empty if the object does not exist. */
    Optional<AttributeValues> read(AdministrationSpi vpn);

    /** Changes the settings, on the broker and then in the ledger. */
    void write(World world, AttributeValues values);

    default AttributeValues with(AttributeValues values, Map<String, ?> change) {
        return values.with(change);
    }

    record OfVpn() implements Target {
        @Override
        public AttributeList table() {
            return VpnAttributes.ALL;
        }

        @Override
        public Optional<AttributeValues> read(AdministrationSpi vpn) {
            return Optional.of(vpn.vpn().settings().values());
        }

        @Override
        public void write(World world, AttributeValues values) {
            world.administration().changeVpn(new VpnSettings(values), -1);
        }
    }

    record OfReplayLog() implements Target {
        @Override
        public AttributeList table() {
            return ReplayLogAttributes.ALL;
        }

        @Override
        public Optional<AttributeValues> read(AdministrationSpi vpn) {
            return vpn.replayLogView().map(log -> log.settings().values());
        }

        @Override
        public void write(World world, AttributeValues values) {
            world.administration().changeReplayLog(World.REPLAY_LOG, new ReplayLogSettings(values), -1);
        }
    }

    record OfEndpoint(String name) implements Target {
        EndpointKind kind() {
            return name.equals(RandomChoices.TOPIC_ENDPOINT) ? EndpointKind.TOPIC_ENDPOINT : EndpointKind.QUEUE;
        }

        @Override
        public AttributeList table() {
            return ConfigurationChanges.table(kind());
        }

        @Override
        public Optional<AttributeValues> read(AdministrationSpi vpn) {
            return vpn.endpoint(kind(), name)
                    .map(endpoint -> endpoint.settings().values());
        }

        @Override
        public AttributeValues with(AttributeValues values, Map<String, ?> change) {
            return new EndpointSettings(kind(), values).with(change).values();
        }

        @Override
        public void write(World world, AttributeValues values) {
            EndpointSettings settings = new EndpointSettings(kind(), values);
            world.administration().changeEndpoint(kind(), name, settings, -1);
            world.ledger.endpoint(name).ifPresent(endpoint -> endpoint.configure(settings));
        }
    }

    record OfObject(ObjectName name) implements Target {
        /** Returns the one object of this kind that traces use. */
        static OfObject of(ObjectKind kind) {
            String name = switch (kind) {
                case ACL_PROFILE, CLIENT_USERNAME, REST_DELIVERY_POINT, REST_CONSUMER -> World.USER;
                case CLIENT_CONNECT_EXCEPTION -> "10.1.2.0/24";
                case PUBLISH_TOPIC_EXCEPTION, SUBSCRIBE_TOPIC_EXCEPTION -> "t/0";
                case QUEUE_BINDING -> "a";
                case DIVERT -> DivertLedger.FIRST;
            };
            return new OfObject(new ObjectName(kind, kind.parent().isEmpty() ? "" : World.USER, name));
        }

        @Override
        public AttributeList table() {
            return name.kind().attributes();
        }

        @Override
        public Optional<AttributeValues> read(AdministrationSpi vpn) {
            return vpn.objects().find(name).map(ObjectView::values);
        }

        @Override
        public void write(World world, AttributeValues values) {
            world.administration().objects().change(name, values, -1);
            if (name.kind() == ObjectKind.DIVERT) {
                world.ledger.diverts.put(name.name(), values);
            }
        }

        @Override
        public String toString() {
            return name.label();
        }
    }
}
