package io.reprise.broker.web.application;

import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.condition.ConditionalHeaders;
import io.reprise.broker.web.definition.DefinitionsResource;
import io.reprise.broker.web.error.AnyExceptionMapper;
import io.reprise.broker.web.error.BrokerExceptionMapper;
import io.reprise.broker.web.error.HttpExceptionMapper;
import io.reprise.broker.web.health.HealthResource;
import io.reprise.broker.web.health.MetricsResource;
import io.reprise.broker.web.live.ConsumeResource;
import io.reprise.broker.web.live.ProduceResource;
import io.reprise.broker.web.live.SnapshotResource;
import io.reprise.broker.web.management.AboutResource;
import io.reprise.broker.web.management.ToolPaths;
import io.reprise.broker.web.management.UnsupportedCollections;
import io.reprise.broker.web.management.client.ActivationResource;
import io.reprise.broker.web.management.client.ClientProfiles;
import io.reprise.broker.web.management.client.ClientResource;
import io.reprise.broker.web.management.client.ConnectionResource;
import io.reprise.broker.web.management.client.FlowResource;
import io.reprise.broker.web.management.client.MqttSessionResource;
import io.reprise.broker.web.management.client.RejectionResource;
import io.reprise.broker.web.management.client.RunningDeliveryResource;
import io.reprise.broker.web.management.endpoint.MonitorEndpoints;
import io.reprise.broker.web.management.endpoint.RecentTrafficResource;
import io.reprise.broker.web.management.endpoint.SettingResource;
import io.reprise.broker.web.management.message.DeadLetterLineResource;
import io.reprise.broker.web.management.message.EndpointActions;
import io.reprise.broker.web.management.message.ErasureResource;
import io.reprise.broker.web.management.message.MessageHistories;
import io.reprise.broker.web.management.message.Messages;
import io.reprise.broker.web.management.message.RouteResource;
import io.reprise.broker.web.management.message.Snapshots;
import io.reprise.broker.web.management.object.ConfigObjects;
import io.reprise.broker.web.management.object.DeliveryPointParts;
import io.reprise.broker.web.management.replay.DeliveryPauseResource;
import io.reprise.broker.web.management.replay.LoggedMessages;
import io.reprise.broker.web.management.replay.MonitorReplayLogs;
import io.reprise.broker.web.management.replay.RecoveryResource;
import io.reprise.broker.web.management.replay.ReplayActions;
import io.reprise.broker.web.management.replay.ReplayLogActions;
import io.reprise.broker.web.management.replay.RestorePointResource;
import io.reprise.broker.web.management.spool.ConfigSpools;
import io.reprise.broker.web.management.spool.Subscriptions;
import io.reprise.broker.web.management.vpn.AdviceResource;
import io.reprise.broker.web.management.vpn.AlarmResource;
import io.reprise.broker.web.management.vpn.ClearStats;
import io.reprise.broker.web.management.vpn.ConfigVpns;
import io.reprise.broker.web.management.vpn.DiagnosticsResource;
import io.reprise.broker.web.management.vpn.DrainResource;
import io.reprise.broker.web.management.vpn.HandoverResource;
import io.reprise.broker.web.management.vpn.MonitorVpns;
import io.reprise.broker.web.management.vpn.NodeResource;
import io.reprise.broker.web.management.vpn.RepairResource;
import io.reprise.broker.web.management.vpn.RetentionResource;
import io.reprise.broker.web.management.vpn.TransactionResource;
import io.reprise.broker.web.management.vpn.UpgradeResource;
import io.reprise.broker.web.messaging.BatchResource;
import io.reprise.broker.web.messaging.DestinationPath;
import io.reprise.broker.web.messaging.PublishResource;
import io.reprise.broker.web.messaging.UploadResource;
import io.reprise.broker.web.openapi.OpenApiResource;
import io.reprise.broker.web.receive.ConsumerResource;
import io.reprise.broker.web.request.DuplicateHeaderFilter;
import io.reprise.broker.web.request.MediaTypeWeights;
import io.reprise.broker.web.request.RequestTarget;
import io.reprise.broker.web.security.AuditLog;
import io.reprise.broker.web.security.VpnRoleFeature;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.time.InstantSource;
import java.util.Set;

/** The JAX-RS application under {@code /reprise}. It creates its stateless resources, so tests need no server. */
@ApplicationPath("/")
public final class RepriseApplication extends Application {
    private final Set<Object> singletons;

    public RepriseApplication() {
        this(new JndiBrokerSource(), InstantSource.system());
        EngineResource.inject(singletons);
    }

    public RepriseApplication(BrokerSource source, InstantSource clock) {
        ConfigObjects objects = new ConfigObjects();
        InstantSource messageTime =
                () -> ClockLead.of(source.broker()).addTo(clock).instant();
        singletons = Set.of(
                new ConfigVpns(),
                new ConfigSpools(),
                new Subscriptions(),
                new MonitorVpns(),
                new MonitorEndpoints(),
                new RecentTrafficResource(),
                new EndpointActions(),
                new ReplayActions(messageTime),
                new RestorePointResource(messageTime),
                new DeliveryPauseResource(),
                new RecoveryResource(),
                objects,
                new DeliveryPointParts(objects),
                new DefinitionsResource(),
                new MonitorReplayLogs(),
                new LoggedMessages(messageTime),
                new ReplayLogActions(messageTime),
                new Messages(),
                new MessageHistories(),
                new RouteResource(),
                new DeadLetterLineResource(),
                new ActivationResource(),
                new RunningDeliveryResource(),
                new ConnectionResource(),
                new Snapshots(),
                new MqttSessionResource(),
                new AlarmResource(),
                new NodeResource(),
                new DiagnosticsResource(),
                new AdviceResource(),
                new HandoverResource(),
                new UpgradeResource(),
                new DrainResource(),
                new ClientResource(),
                new TransactionResource(messageTime),
                new RepairResource(),
                new ErasureResource(),
                new RetentionResource(),
                new FlowResource(),
                new SettingResource(),
                new RejectionResource(),
                new AboutResource(),
                new ClientProfiles(),
                new ClearStats(),
                new UnsupportedCollections(),
                new PublishResource(clock),
                new BatchResource(clock),
                new UploadResource(clock),
                new ConsumerResource(),
                new ProduceResource(clock),
                new ConsumeResource(),
                new SnapshotResource(),
                new MetricsResource(),
                new HealthResource(source),
                new OpenApiResource(),
                new AuditLog(),
                new VpnRoleFeature(),
                new MediaTypeWeights(),
                new RequestTarget(),
                new DestinationPath(),
                new ToolPaths(source, clock),
                new DuplicateHeaderFilter(),
                new ConditionalHeaders(),
                new BrokerExceptionMapper(),
                new HttpExceptionMapper(),
                new AnyExceptionMapper());
    }

    @Override
    @SuppressWarnings("deprecation") // the only way to register instances that have constructor arguments
    public Set<Object> getSingletons() {
        return singletons;
    }
}
