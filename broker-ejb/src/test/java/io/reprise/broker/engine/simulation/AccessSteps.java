package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Steps that change the permissions of {@link World#USER}. */
final class AccessSteps {
    private static final ObjectName PROFILE = ObjectName.of(ObjectKind.ACL_PROFILE, World.USER);

    private AccessSteps() {}

    static void createUser(AdministrationSpi vpn) {
        vpn.objects().create(PROFILE, Acl.rules(DefaultAction.ALLOW, DefaultAction.ALLOW));
        vpn.objects().create(ObjectName.of(ObjectKind.CLIENT_USERNAME, World.USER), Acl.withProfile(World.USER));
        vpn.objects()
                .create(
                        ObjectName.of(ObjectKind.CLIENT_USERNAME, World.OTHER_IDENTITY.username()),
                        Acl.withProfile(World.USER));
    }

    static Step draw(RandomChoices choices) {
        return choices.percent(50)
                ? new SetRights(choices.percent(60), choices.percent(60))
                : new EndpointSteps.Configure(
                        choices.endpoint(),
                        Map.of("permission", choices.pick("consume", "consume", "read-only", "no-access")));
    }

    record SetRights(boolean publish, boolean subscribe) implements Step {
        @Override
        public void apply(World world) {
            world.administration().objects().change(PROFILE, Acl.rules(action(publish), action(subscribe)), -1);
            world.ledger.mayPublish = publish;
            world.ledger.maySubscribe = subscribe;
            BrokerSpi broker = world.deployment.broker(0);
            boolean closed = publish && !subscribe;
            world.administration().changeVpn(world.monitor().vpn().settings().with(VpnAttributes.CLOSED, closed), -1);
            Violation.check(
                    admitsStranger(broker) != closed, "access", "a stranger's admission contradicts closed=%s", closed);
            if (!publish) {
                String respelled = World.USER.toUpperCase(Locale.ROOT);
                ClientIdentity client = new ClientIdentity(
                        subscribe ? "alias" : respelled,
                        World.IDENTITY.address(),
                        false,
                        true,
                        subscribe ? List.of(World.USER) : List.of());
                CommitOutcome outcome = Acl.publish(broker.vpn(Broker.DEFAULT_VPN, client), "respelled");
                Violation.check(
                        outcome instanceof CommitOutcome.Rejected rejected
                                && rejected.code() == ErrorCode.ACCESS_DENIED,
                        "access",
                        "another name of a denied user got %s",
                        outcome);
            }
        }

        private static boolean admitsStranger(BrokerSpi broker) {
            try {
                broker.vpn(Broker.DEFAULT_VPN, new ClientIdentity("stranger", World.IDENTITY.address(), false));
                return true;
            } catch (BrokerException refusal) {
                if (refusal.code() != ErrorCode.ACCESS_DENIED) {
                    throw refusal;
                }
                return false;
            }
        }

        private static DefaultAction action(boolean allowed) {
            return allowed ? DefaultAction.ALLOW : DefaultAction.DISALLOW;
        }
    }
}
