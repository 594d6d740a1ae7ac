package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.inbound.ahead.CommitTimes;
import io.reprise.broker.ra.inbound.ahead.OrderedAcknowledgements;
import io.reprise.broker.ra.inbound.ahead.ParallelAcknowledgements;
import io.reprise.broker.ra.inbound.ahead.RunAhead;
import io.reprise.broker.ra.inbound.ahead.SessionTurns;
import io.reprise.broker.ra.inbound.ahead.StopTimeout;
import io.reprise.broker.ra.inbound.ahead.TurnHandover;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.inbound.settings.ExceptionNames;
import io.reprise.broker.ra.inbound.settlement.AutoSettlement;
import io.reprise.broker.ra.inbound.settlement.CommitWait;
import io.reprise.broker.ra.inbound.settlement.DupsOkSettlement;
import io.reprise.broker.ra.inbound.settlement.LiveSettlement;
import io.reprise.broker.ra.inbound.settlement.Settlement;
import io.reprise.broker.ra.inbound.settlement.TransactedSettlement;
import io.reprise.broker.ra.jms.DeserializationPolicy;
import io.reprise.broker.ra.server.ServerDeployment;
import io.reprise.broker.ra.shared.SharedDataSource;
import io.reprise.broker.ra.shared.SharingSettings;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the {@link TransactionRunner} for each session of one bean. Thread-safe. */
public final class RunnerFactory {
    private final MessageEndpointFactory factory;
    private final boolean transacted;
    private final boolean live;
    private final ActivationSettings.Delivery settings;
    private final AdapterEnvironment environment;
    private final @Nullable SharedDataSource sharedDataSource;
    private final @Nullable XaOverlap overlap;
    private final CommitTimes commitTimes;

    /**
     * @param dataSources creates the shared datasource
     * @throws NoSuchMethodException if the bean is not a {@code MessageListener}
     */
    public RunnerFactory(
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
        this.commitTimes = new CommitTimes(environment.clock());
        this.overlap = XaOverlap.of(environment.transactions());
        int messages = this.settings.maxMessagesPerTransaction();
        if (messages > 1 && (live || !transacted)) {
            throw new InvalidPropertyException("maxMessagesPerTransaction = '" + messages + "': "
                    + (live
                            ? "a live subscriber's messages cannot be retried"
                            : "the bean has no container-managed transaction")
                    + "; allowed: 1");
        }
        requireUnconfirmedApplies(this.settings, transacted, live);
        this.sharedDataSource =
                sharing(this.settings, transacted, live).map(dataSources).orElse(null);
    }

    private static void requireUnconfirmedApplies(
            ActivationSettings.Delivery settings, boolean transacted, boolean live) throws InvalidPropertyException {
        int messages = settings.maxUnconfirmed(transacted);
        if (settings.unconfirmed().setByBean() && messages > 0 && (live || (settings.dupsOk() && !transacted))) {
            throw new InvalidPropertyException("maxUnconfirmedMessages = '" + messages + "': "
                    + (live ? "a live subscriber acknowledges nothing" : "Dups-ok-acknowledge has batches of its own")
                    + "; allowed: 0");
        }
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

    public List<String> unknownToBean(ExceptionNames exceptions) {
        Class<?> bean = factory.getEndpointClass();
        return bean == null ? List.of() : exceptions.unknownTo(bean.getClassLoader());
    }

    public String module() {
        Class<?> bean = factory.getEndpointClass();
        return bean == null ? "" : ServerDeployment.moduleOf(bean.getClassLoader());
    }

    public boolean isTransacted() {
        return transacted;
    }

    public CommitTimes commitTimes() {
        return commitTimes;
    }

    public Optional<SharedDataSource> sharedDataSource() {
        return Optional.ofNullable(sharedDataSource);
    }

    /** Whether one transaction can call both beans. Another module can have its own persistence unit for the same tables, and only a bean's own sessions keep its rate. */
    public boolean canShareTransactionWith(RunnerFactory other) {
        return transacted
                && other.transacted
                && (other == this || other.settings.maxRatePerSecond() <= 0)
                && module().equals(other.module())
                && sharedDataSource()
                        .map(SharedDataSource::settings)
                        .equals(other.sharedDataSource().map(SharedDataSource::settings));
    }

    public BoundBean boundTo(
            ConsumerFlow flow,
            DeserializationPolicy deserialization,
            BeanCalls calls,
            TransactionRunner.OutcomeListener outcomes) {
        return new BoundBean(flow, factory, deserialization, calls, outcomes);
    }

    public TransactionRunner create(CreditReceiver receiver, SessionTurns.Seat seat, FlowContext flow) {
        Settlement settlement = settlement(receiver, seat, flow);
        BeanEndpoint endpoint = new BeanEndpoint(
                factory, environment.transactions(), settings.transactionTimeout(), settlement.resource());
        return new TransactionRunner(
                receiver,
                endpoint,
                settlement,
                BatchLimit.of(settings, environment.clock()),
                flow.bean(),
                flow.partners());
    }

    private Settlement settlement(CreditReceiver receiver, SessionTurns.Seat seat, FlowContext flow) {
        if (live) {
            return new LiveSettlement(receiver, environment.executor());
        }
        if (transacted) {
            return new TransactedSettlement(
                    receiver,
                    flow.vpn(),
                    environment.executor(),
                    sharedDataSource,
                    overlap,
                    new CommitWait(flow.commits(), flow.bean().flow(), settings.maxSession() == 1),
                    runAhead(receiver, seat, flow));
        }
        return settings.dupsOk()
                ? new DupsOkSettlement(receiver, flow.vpn(), System::nanoTime)
                : new AutoSettlement(receiver, flow.vpn(), runAhead(receiver, seat, flow));
    }

    private RunAhead runAhead(CreditReceiver receiver, SessionTurns.Seat seat, FlowContext flow) {
        CommitTimes.Timer timer = commitTimes.newTimer();
        if (settings.maxUnconfirmed(transacted) == 0) {
            return RunAhead.never(timer);
        }
        StopTimeout stopTimeout = new StopTimeout(settings.stopTimeout(), environment.clock());
        if (settings.maxSession() == 1) {
            return RunAhead.inOrder(
                    new OrderedAcknowledgements(
                            receiver, flow.vpn(), flow.unconfirmed(), environment.shortTasks(), stopTimeout),
                    timer);
        }
        if (!transacted) {
            return RunAhead.inParallel(
                    new ParallelAcknowledgements(
                            receiver, flow.vpn(), flow.unconfirmed(), environment.shortTasks(), stopTimeout),
                    timer);
        }
        // Each spare session would add its own consumerMaxRate.
        return settings.maxRatePerSecond() > 0
                ? RunAhead.never(timer)
                : RunAhead.withSpareSessions(
                        new TurnHandover(receiver, seat, flow.unconfirmed(), this::mustKeepTurn), timer);
    }

    /** A bean that sets {@code maxUnconfirmedMessages} itself accepts that {@code maxSession} does not limit what runs after a commit. */
    private boolean mustKeepTurn() {
        return !settings.unconfirmed().setByBean() && environment.transactions().mayRunApplicationCodeAtCompletion();
    }
}
