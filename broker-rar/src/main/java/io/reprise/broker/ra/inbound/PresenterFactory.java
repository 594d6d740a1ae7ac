package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.server.ServerDeployment;
import io.reprise.broker.ra.shared.SharedDataSource;
import io.reprise.broker.ra.shared.SharingSettings;
import io.reprise.broker.ra.xa.VpnAccess;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the {@link Presenter} for each session of one bean. Thread-safe. */
final class PresenterFactory {
    private final MessageEndpointFactory factory;
    private final boolean transacted;
    private final boolean live;
    private final ActivationSettings.Delivery settings;
    private final AdapterEnvironment environment;
    private final @Nullable SharedDataSource sharedDataSource;
    private final @Nullable XaOverlap overlap;

    /**
     * @param dataSources creates the shared datasource
     * @throws NoSuchMethodException if the bean is not a {@code MessageListener}
     */
    PresenterFactory(
            MessageEndpointFactory factory,
            ActivationSettings settings,
            AdapterEnvironment environment,
            Function<SharingSettings, SharedDataSource> dataSources)
            throws NoSuchMethodException, InvalidPropertyException {
        this.factory = factory;
        this.transacted = BeanEndpoint.isTransacted(factory);
        this.live = settings.flow().live().isPresent();
        this.settings = settings.delivery();
        this.environment = environment;
        this.overlap = XaOverlap.ifEnabled(environment.transactions());
        int messages = this.settings.maxMessagesPerTransaction();
        if (messages > 1 && (live || !transacted)) {
            throw new InvalidPropertyException("maxMessagesPerTransaction = '" + messages + "': "
                    + (live
                            ? "a live subscriber's messages cannot be retried"
                            : "the bean has no container-managed transaction")
                    + "; allowed: 1");
        }
        this.sharedDataSource =
                sharing(this.settings, transacted, live).map(dataSources).orElse(null);
    }

    private static Optional<SharingSettings> sharing(
            ActivationSettings.Delivery settings, boolean transacted, boolean live) throws InvalidPropertyException {
        Optional<SharingSettings> sharing =
                SharingSettings.ofBean(settings.sharedDataSource(), settings.sharedDataSourceRequired());
        if (sharing.isPresent() && transacted && !live) {
            return sharing;
        }
        String obstacle =
                live ? "a live subscriber acknowledges nothing" : "the bean has no container-managed transaction";
        if (sharing.isPresent() && settings.sharedDataSource().isPresent()) {
            throw new InvalidPropertyException(
                    "sharedDataSource = '" + sharing.get().jndiName() + "': " + obstacle + "; allowed: none");
        }
        if (settings.sharedDataSourceRequired().orElse(false)) {
            throw new InvalidPropertyException("sharedDataSourceRequired = 'true': "
                    + (sharing.isEmpty() ? "the bean has no sharedDataSource" : obstacle) + "; allowed: false");
        }
        return Optional.empty();
    }

    List<String> unknownToBean(ExceptionNames exceptions) {
        Class<?> bean = factory.getEndpointClass();
        return bean == null ? List.of() : exceptions.unknownTo(bean.getClassLoader());
    }

    String module() {
        Class<?> bean = factory.getEndpointClass();
        return bean == null ? "" : ServerDeployment.moduleOf(bean.getClassLoader());
    }

    Optional<SharedDataSource> sharedDataSource() {
        return Optional.ofNullable(sharedDataSource);
    }

    /** Whether one transaction can call both beans. Another module can have its own persistence unit for the same tables, and only a bean's own sessions keep its rate. */
    boolean canShareTransactionWith(PresenterFactory other) {
        return transacted
                && other.transacted
                && (other == this || other.settings.maxRatePerSecond() <= 0)
                && module().equals(other.module())
                && sharedDataSource()
                        .map(SharedDataSource::settings)
                        .equals(other.sharedDataSource().map(SharedDataSource::settings));
    }

    BoundBean boundTo(ConsumerFlow flow, BeanCalls calls, Presenter.OutcomeListener outcomes) {
        return new BoundBean(flow, factory, settings.allowList(), calls, outcomes);
    }

    Presenter create(
            CreditReceiver receiver,
            String vpnName,
            BoundBean bean,
            FlowCommits commits,
            Supplier<List<BoundBean>> partners) {
        Settlement settlement =
                settlement(receiver, bean.flow(), commits, environment.engine().vpn(vpnName));
        BeanEndpoint endpoint = new BeanEndpoint(
                factory, environment.transactions(), settings.transactionTimeout(), settlement.resource());
        return new Presenter(
                receiver, endpoint, settlement, BatchLimit.of(settings, environment.clock()), bean, partners);
    }

    private Settlement settlement(CreditReceiver receiver, ConsumerFlow flow, FlowCommits commits, VpnAccess vpn) {
        if (live) {
            return new LiveSettlement(receiver);
        }
        if (transacted) {
            return new TransactedSettlement(
                    receiver,
                    vpn,
                    environment.executor(),
                    sharedDataSource,
                    overlap,
                    new CommitWait(commits, flow, settings.maxSession() == 1));
        }
        return settings.dupsOk()
                ? new DupsOkSettlement(receiver, vpn, System::nanoTime)
                : new AutoSettlement(receiver, vpn);
    }
}
