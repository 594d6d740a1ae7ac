package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.Body;
import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.it.junit.driver.ObservedMessage;
import io.reprise.broker.it.junit.driver.Polling;
import io.reprise.broker.model.definition.DefinitionExpressions;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.json.MessageLine;
import io.reprise.broker.model.json.MessageLineReader;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.testing.TestControl;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Carries out a test's calls on a broker in this JVM, which must be in test mode. Thread-safe. */
public final class EngineDriver implements BrokerDriver {
    static final Caller KIT = Caller.management(Broker.DEFAULT_VPN);

    private final String instanceId = UUID.randomUUID().toString();
    private final BrokerSpi broker;
    private final TestControl control;
    private final Beans beans;
    private final Restart restart;
    private final CleanStart cleanStart;
    private final Diagnosis diagnosis;

    public EngineDriver(BrokerSpi broker) {
        this(broker, new IgnoredProperties());
    }

    EngineDriver(BrokerSpi broker, IgnoredProperties ignoredProperties) {
        this.broker = broker;
        this.control = TestControl.of(broker);
        this.beans = new Beans(broker.shared(Activations.class, Activations::new), ignoredProperties);
        this.restart = new Restart(broker, control, beans);
        this.diagnosis = new Diagnosis(broker, control, beans);
        this.cleanStart = new CleanStart(broker, control, beans, restart);
    }

    @Override
    public String instanceId() {
        return instanceId;
    }

    @Override
    public void beginRun() {
        cleanStart.beginClass();
        ExampleDatabase.empty();
    }

    @Override
    public void beginClass() {
        cleanStart.beginClass();
    }

    @Override
    public void beginTest() {
        cleanStart.beginTest();
    }

    @Override
    public Instant now() {
        return ClockLead.of(broker).addTo(InstantSource.system()).instant();
    }

    @Override
    public void advance(Duration time) {
        control.advance(time);
    }

    @Override
    public void loadDefinitions(String fileName, byte[] content) {
        cleanStart.apply(
                DefinitionsReader.read(DefinitionExpressions.resolve(content, fileName), fileName),
                ImportOptions.of(OnConflict.REPLACE),
                fileName);
    }

    @Override
    public int loadMessages(String fileName, byte[] content) {
        List<Message> messages = new ArrayList<>();
        try (MessageLineReader lines = new MessageLineReader(new ByteArrayInputStream(content), fileName)) {
            for (MessageLine line = lines.next(); line != null; line = lines.next()) {
                messages.add(stamped(line.whole()));
            }
        }
        for (int sent = 0; sent < messages.size(); sent++) {
            try {
                send(messages.get(sent));
            } catch (BrokerException e) {
                throw new IllegalStateException(
                        "Message " + (sent + 1) + " of " + fileName + " was refused: " + e.getMessage(), e);
            }
        }
        return messages.size();
    }

    /** Fills in a missing message id and timestamp, as {@code reprise publish --from} does. */
    private static Message stamped(Message message) {
        return message.messageId() != null && message.senderTimestampMillis() != 0
                ? message
                : MessageDocument.read(MessageDocument.write(message), System.currentTimeMillis());
    }

    @Override
    public void createQueue(String name, List<String> topicFilters) {
        broker.routing()
                .endpoints(KIT)
                .createEndpoint(
                        EndpointKind.QUEUE,
                        EndpointName.ofNew(name).text(),
                        EndpointSettings.standard(EndpointKind.QUEUE),
                        topicFilters.stream().map(TopicFilter::of).toList());
    }

    @Override
    public void publish(String topic, String text, Map<String, Object> properties) {
        send(textMessage(TopicName.of(topic), text, properties));
    }

    @Override
    public void send(String queue, String text, Map<String, Object> properties) {
        Message message = textMessage(TopicName.queueTopic(queue), text, properties);
        try {
            send(message);
        } catch (BrokerException refused) {
            // The queue may be missing because the bean that would create it is invalid.
            throw new IllegalStateException(
                    (refused.getMessage() + "\n" + String.join("\n", beans.problems())).strip(), refused);
        }
    }

    /** The properties that only the broker sets stay ordinary ones, so that a test can imitate a dead letter or a replay. */
    private static Message textMessage(TopicName topic, String text, Map<String, Object> properties) {
        properties.forEach(VendorProperty::check);
        Map<String, Object> ordinary = new LinkedHashMap<>(properties);
        Stream.of(VendorProperty.values())
                .filter(VendorProperty::isSetBySender)
                .forEach(field -> ordinary.remove(field.propertyName()));
        MessageBuilder builder = Message.to(topic).properties(ordinary).text(text);
        VendorProperty.setFields(builder, properties::get, properties::get);
        return builder.messageId("ID:" + UUID.randomUUID())
                .senderTimestampMillis(System.currentTimeMillis())
                .build();
    }

    private void send(Message message) {
        VpnSpi vpn = control.faultless(Broker.DEFAULT_VPN);
        if (message.topic().isQueueTopic()) {
            requireQueue(Objects.requireNonNull(message.topic().queueName()));
        }
        if (message.deliveryMode().isGuaranteed()) {
            vpn.commit(WorkUnit.publishing(message)).orThrow();
        } else {
            vpn.live().publish(message);
        }
    }

    /** A queue that the application declares is created at its first use. */
    private void requireQueue(String name) {
        if (broker.routing().endpoints(KIT).endpoint(EndpointKind.QUEUE, name).isEmpty()) {
            DeclarationRefresh.of(broker).createQueue(Broker.DEFAULT_VPN, name);
        }
    }

    @Override
    public void startReplay(String queue, Instant from) {
        broker.replay().start(KIT, EndpointKind.QUEUE, queue, ReplayRequest.from(new ReplayStart.FromTime(from)));
    }

    @Override
    public void awaitCaughtUp(String queue, Duration timeout) {
        Supplier<ReplayStatus> status = () -> broker.replay().status(KIT, EndpointKind.QUEUE, queue);
        Polling.until(timeout, () -> status.get().caughtUp() || status.get().state() == ReplayState.FAILED);
        ReplayStatus last = status.get();
        if (!last.caughtUp() || last.unconsumedMsgs() > 0) {
            throw new IllegalStateException("The consumers of queue " + queue + " have not caught up. Its replay is "
                    + last.state().sempName() + ". Messages dead-lettered or deleted: " + last.unconsumedMsgs() + ".\n"
                    + explainBacklogs());
        }
    }

    @Override
    public String pauseDelivery(Duration timeout) {
        RestorePoints points = broker.replay().restorePoints(KIT);
        String id = points.pause(EndpointNames.ALL, DeliveryPause.MAX_LIMIT).id();
        if (!Polling.until(timeout, () -> points.pauseStatus(id).drained())) {
            points.resume(id);
            throw new IllegalStateException(
                    "Consumers still have open messages after " + timeout.toMillis() + " ms.\n" + explainBacklogs());
        }
        return id;
    }

    @Override
    public void resumeDelivery(String pauseId) {
        RestorePoints points = broker.replay().restorePoints(KIT);
        points.pauses().stream().map(DeliveryPause::id).filter(pauseId::equals).forEach(points::resume);
    }

    @Override
    public void createRestorePoint(String name, String pauseId, List<String> applications, List<String> withoutQueues) {
        broker.replay()
                .restorePoints(KIT)
                .create(RestorePointRequest.named(name)
                        .replacing()
                        .of(EndpointNames.ALL.without(withoutQueues))
                        .during(pauseId)
                        .ofApplications(applications));
    }

    @Override
    public void awaitProcessed(String point, Duration timeout) {
        EndpointNames names = broker.replay().restorePoints(KIT).get(point).endpoints();
        Predicate<TestControl.Backlog> isOfPoint =
                backlog -> (backlog.kind() == EndpointKind.QUEUE ? names.queues() : names.topicEndpoints())
                        .contains(backlog.name());
        if (!Polling.until(
                timeout,
                () -> control.backlogs(Broker.DEFAULT_VPN).endpoints().stream().noneMatch(isOfPoint))) {
            throw new IllegalStateException(
                    "The application still has messages after " + timeout.toMillis() + " ms.\n" + explainBacklogs());
        }
        // A bean's database can commit just after the broker, and a pause waits for that.
        resumeDelivery(pauseDelivery(timeout));
        RecoveryRequest request = new RecoveryRequest(point, names, RecoveryOptions.DROP_SENDS);
        if (broker.replay().recoveries(KIT).preview(request).endpoints().stream()
                .allMatch(part -> part.redoMsgs() + part.missingMsgs() == 0)) {
            throw new IllegalStateException(
                    "The application has consumed no message since the backup, so there is nothing to recover.\n"
                            + explainBacklogs());
        }
    }

    @Override
    public List<String> describeRequests(String point) {
        RecoveryRequest request = new RecoveryRequest(point, EndpointNames.ALL, RecoveryOptions.DROP_SENDS);
        return broker.replay().recoveries(KIT).preview(request).risks().stream()
                .map(RecoveryRisk::text)
                .filter(EngineDriver::namesRequests)
                .toList();
    }

    private static boolean namesRequests(String text) {
        return text.contains("--without-queue");
    }

    @Override
    public void replayFromRestorePoint(String queue, String name) {
        broker.replay().start(KIT, EndpointKind.QUEUE, queue, ReplayRequest.since(name));
    }

    @Override
    public long beginRecovery(String point, List<String> queues, List<String> withoutQueues, Duration timeout) {
        EndpointNames names = new EndpointNames(queues, List.of()).without(withoutQueues);
        long id = broker.replay()
                .recoveries(KIT)
                .begin(new RecoveryRequest(point, names, RecoveryOptions.DROP_SENDS))
                .id();
        awaitRecovery(id, RecoveryState.STOPPING, RecoveryState.STOPPED, timeout);
        return id;
    }

    @Override
    public void finishRecovery(long id, boolean dropSends, int batchSize, Duration timeout) {
        broker.replay().recoveries(KIT).redo(id, new RecoveryOptions(dropSends, false, false, 0, batchSize));
        awaitRecovery(id, RecoveryState.REDOING, RecoveryState.COMPLETE, timeout);
    }

    private void awaitRecovery(long id, RecoveryState passing, RecoveryState expected, Duration timeout) {
        Recoveries recoveries = broker.replay().recoveries(KIT);
        AtomicReference<RecoveryStatus> latest = new AtomicReference<>(recoveries.get(id));
        // No wait helps a redo that holds back its own request.
        Polling.until(timeout, () -> {
            RecoveryStatus seen = latest.updateAndGet(earlier -> recoveries.get(id));
            return seen.state() != passing || namesRequests(seen.reason());
        });
        RecoveryStatus status = Objects.requireNonNull(latest.get());
        if (status.state() != expected) {
            throw new IllegalStateException(
                    "The recovery is " + status.state().text() + ". " + status.reason() + "\n" + explainBacklogs());
        }
    }

    @Override
    public @Nullable Body snapshot(String topic) {
        return broker.vpn(Broker.DEFAULT_VPN)
                .live()
                .snapshot(TopicName.of(topic))
                .map(retained -> Bodies.of(retained.message()))
                .orElse(null);
    }

    @Override
    public void failNextCommit() {
        control.failNextCommit();
    }

    @Override
    public void deliverNextMessageTwice() {
        control.loseNextAcknowledgement();
    }

    @Override
    public void restart() {
        restart.run();
    }

    @Override
    public List<ObservedMessage> find(MessageFilter filter) {
        return Matching.select(control.journal(Broker.DEFAULT_VPN), filter).stream()
                .map(entry -> Matching.observed(entry, filter))
                .toList();
    }

    @Override
    public List<Body> bodies(MessageFilter filter) {
        return Matching.select(control.journal(Broker.DEFAULT_VPN), filter).stream()
                .map(entry -> Bodies.of(entry.message()))
                .toList();
    }

    @Override
    public String explain(MessageFilter filter) {
        return diagnosis.explain(filter);
    }

    @Override
    public boolean isEmpty() {
        return control.backlogs(Broker.DEFAULT_VPN).isEmpty();
    }

    @Override
    public String explainBacklogs() {
        return diagnosis.explainBacklogs(Broker.DEFAULT_VPN);
    }
}
