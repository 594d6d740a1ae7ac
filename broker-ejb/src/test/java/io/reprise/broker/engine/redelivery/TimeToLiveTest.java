package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the message's and the endpoint's time to live [LOG.md L19, L20]. */
class TimeToLiveTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private static Message message(String text, Duration timeToLive) {
        return Message.to(TopicName.of("q"))
                .ttlMillis(timeToLive.toMillis())
                .text(text)
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        // sender's TTL (s), maxTtl (s), whether TTL is respected, expected lifetime (s; 0 = unlimited)
        "0,  0,  true,  0",
        "10, 0,  true,  10",
        "0,  10, true,  10",
        "10, 20, true,  10",
        "20, 10, true,  10",
        "10, 20, false, 0",
        "0,  20, false, 0"
    })
    void shorterOfSenderAndEndpointTtlAppliesWhenTtlIsRespected(
            long senderTtl, long maxTtl, boolean respected, long expectedLifetime) {
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.MAX_TTL, maxTtl)
                        .with(EndpointAttributes.RESPECT_TTL_ENABLED, respected),
                "q");
        broker.publish(message("m", Duration.ofSeconds(senderTtl)));
        ConsumerSession session = broker.consume("q");

        broker.clock.advance(Duration.ofSeconds(expectedLifetime == 0 ? 1_000 : expectedLifetime)
                .minusMillis(1));
        Delivery before = next(session);
        session.apply(before, DeliveryAction.RELEASE);
        assertThat(before.expirationMillis()).isEqualTo(expectedLifetime == 0 ? 0 : broker.clock.millis() + 1);
        broker.clock.advance(Duration.ofMillis(1));

        assertThat(nextText(session)).isEqualTo(expectedLifetime == 0 ? "m" : null);
        assertThat(broker.spooled("q")).isEqualTo(expectedLifetime == 0 ? 1 : 0);
        assertThat(broker.queueStatistics("q").expiredMsgs()).isEqualTo(expectedLifetime == 0 ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitingMessagesStayOnceTimeToLiveIsNoLongerRespected(boolean restart) {
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.MAX_TTL, 10L).with(EndpointAttributes.RESPECT_TTL_ENABLED, true),
                "q");
        broker.publish(message("sender's limit", Duration.ofSeconds(5)));
        broker.publish(message("endpoint's limit", Duration.ZERO));
        broker.backgroundTasks.runAll();

        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, false);
        broker = restart ? broker.restarted() : broker;
        broker.clock.advance(Duration.ofSeconds(20));
        broker.backgroundTasks.runAll();

        assertThat(broker.browse(EndpointKind.QUEUE, "q", "").next())
                .extracting(StoredMessage::expirationMillis)
                .isEqualTo(0L);
        assertThat(broker.drain(broker.consume("q"))).containsExactly("sender's limit", "endpoint's limit");
    }

    @Test
    void aHeldExpiredMessageIsDeliveredOnceTimeToLiveIsNoLongerRespected() {
        broker.createQueue("q", queue().with(EndpointAttributes.RESPECT_TTL_ENABLED, true), "q");
        broker.change("#DEAD_MSG_QUEUE", EndpointAttributes.INGRESS_ENABLED, false);
        broker.publish(message("m", Duration.ofSeconds(5)));
        broker.clock.advance(Duration.ofSeconds(5));
        broker.backgroundTasks.runAll();
        assertThat(broker.queueStatistics("q").heldMsgCount()).isEqualTo(1);

        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, false);

        assertThat(broker.drain(broker.consume("q"))).containsExactly("m");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeldExpiredMessageStillWaitsForItsDeliveryTime(boolean reservedMeanwhile) {
        broker.createQueue("q", queue().with(EndpointAttributes.RESPECT_TTL_ENABLED, true), "q");
        broker.change("#DEAD_MSG_QUEUE", EndpointAttributes.INGRESS_ENABLED, false);
        broker.publish(Message.to(TopicName.of("q"))
                .ttlMillis(5_000)
                .deliveryTimeMillis(broker.clock.millis() + 20_000)
                .text("m")
                .build());
        broker.clock.advance(Duration.ofSeconds(5));
        broker.backgroundTasks.runAll();
        assertThat(broker.queueStatistics("q").heldMsgCount()).isEqualTo(1);
        if (reservedMeanwhile) {
            var reservations = Objects.requireNonNull(broker.core().dispatch().endpoint(broker.endpointId("q")))
                    .reservations();
            reservations.restore(reservations.reserve(1, Long.MAX_VALUE));
        }

        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, false);

        ConsumerSession session = broker.consume("q");
        assertThat(broker.drain(session)).isEmpty();
        broker.clock.advance(Duration.ofSeconds(15));
        assertThat(broker.drain(session)).containsExactly("m");
    }

    @Test
    void respectingTimeToLiveAgainRestoresTheDeadlinesThatWereSetOnArrival() {
        broker.createQueue("q", queue().with(EndpointAttributes.RESPECT_TTL_ENABLED, true), "q");
        broker.publish(message("before", Duration.ofSeconds(5)));
        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, false);
        broker.publish(message("meanwhile", Duration.ofSeconds(5)));
        broker.clock.advance(Duration.ofSeconds(5));
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isEqualTo(2);

        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, true);
        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isEqualTo(1);
        assertThat(broker.drain(broker.consume("q"))).containsExactly("meanwhile");
    }

    @Test
    void expiredMessagesAreSweptWithoutAConsumer() {
        broker.createQueue("q", "q");
        broker.publish(message("short", Duration.ofSeconds(5)));
        broker.publish(message("ever", Duration.ZERO));
        broker.publish(message("long", Duration.ofSeconds(60)));
        broker.clock.advance(Duration.ofMillis(4_999));
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isEqualTo(3);

        broker.clock.advance(Duration.ofMillis(1));
        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isEqualTo(2);
        broker.clock.advance(Duration.ofSeconds(55));
        broker.backgroundTasks.runAll();
        assertThat(broker.drain(broker.consume("q"))).containsExactly("ever");
        assertThat(broker.queueStatistics("q").expiredMsgs()).isEqualTo(2);
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
    }

    @Test
    void oneSweepRemovesMoreThanOneBatch() {
        broker.createQueue("q", "q");
        for (int i = 0; i < 2_500; i++) {
            broker.vpn.submit(WorkUnit.publishing(message("m", Duration.ofSeconds(10))));
        }
        broker.awaitCommitter();
        broker.clock.advance(Duration.ofSeconds(10));

        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void inFlightMessageExpiresOnlyAfterItIsReturned() {
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofSeconds(5)));
        ConsumerSession session = broker.consume("q");
        Delivery inFlight = next(session);
        broker.clock.advance(Duration.ofSeconds(6));

        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isEqualTo(1);
        session.apply(inFlight, DeliveryAction.FAIL);
        broker.awaitCommitter();
        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void inFlightMessageCanBeAcknowledgedAfterItsExpiryTime() {
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofSeconds(5)));
        Delivery inFlight = next(broker.consume("q"));
        broker.clock.advance(Duration.ofSeconds(6));
        broker.backgroundTasks.runAll();

        broker.acknowledge(inFlight);

        assertThat(broker.queueStatistics("q").acknowledgedMsgs()).isEqualTo(1);
        assertThat(broker.queueStatistics("q").expiredMsgs()).isZero();
    }

    /** A full batch of in-flight messages at the front of the queue must not hide later messages from the sweeper. */
    @Test
    void sweeperFindsExpiredMessagesBehindManyInFlight() {
        broker.createQueue("q", "q");
        for (int i = 0; i < 1_500; i++) {
            broker.vpn.submit(WorkUnit.publishing(message("m" + i, Duration.ofSeconds(10))));
        }
        broker.awaitCommitter();
        ConsumerSession session = broker.consume("q");
        List<Delivery> inFlight = new ArrayList<>();
        for (int i = 0; i < 1_200; i++) {
            inFlight.add(next(session));
        }
        broker.clock.advance(Duration.ofSeconds(10));

        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isEqualTo(1_200);
    }

    /** The sweeper must release the messages that it reserved if the database fails during the sweep. */
    @Test
    void failedSweepReleasesItsReservations() {
        broker.close();
        broker = TestVpn.start(settings -> settings.withCacheBytes(0));
        broker.createQueue("q", "q");
        broker.publish(message("a", Duration.ofSeconds(5)));
        broker.publish(message("b", Duration.ofSeconds(5)));
        broker.clock.advance(Duration.ofSeconds(5));
        broker.rows().failNext(InMemoryVpnStore.Call.READ, InMemoryVpnStore.Fault.NOT_DONE);
        Runnable sweep = new FaultTolerantTask("expiry", new ExpirySweeper(broker.core(), broker.clock));
        sweep.run();

        broker.rows().refuseNextAppend("disk full");
        sweep.run();
        assertThat(broker.spooled("q")).isEqualTo(2);

        sweep.run();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void messagesExpireWhileTheVpnIsDisabled() {
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofSeconds(5)));
        broker.administration.changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.ENABLED, false), -1);
        broker.clock.advance(Duration.ofSeconds(5));

        new ExpirySweeper(broker.core(), broker.clock).runOnce();

        assertThat(broker.spooled("q")).isZero();
    }

    /** A move back to Artemis relies on it. */
    @Test
    void suspendedExpiryResumesWhenTheVpnIsEnabled() {
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofSeconds(5)));
        ExpirySweeper sweeper = new ExpirySweeper(broker.core(), broker.clock);
        sweeper.runOnce();
        VpnSettings enabled = VpnSettings.DEFAULTS.with(VpnAttributes.EXPIRE_WHILE_DISABLED, false);
        broker.administration.changeVpn(enabled.with(VpnAttributes.ENABLED, false), -1);
        broker.clock.advance(Duration.ofSeconds(5));

        sweeper.runOnce();
        assertThat(broker.spooled("q")).isOne();

        broker.administration.changeVpn(enabled, -1);
        sweeper.runOnce();
        assertThat(broker.spooled("q")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messageFoundExpiredJustBeforeAMoveBackIsWithheldUntilItIsMovedOrExpiryResumes(boolean moved) {
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofSeconds(5)));
        VpnCore core = broker.core();
        EndpointConfig queue = core.endpoint(EndpointKind.QUEUE, "q");
        EndpointDispatch dispatch = core.dispatchOf(queue);
        long msgId = dispatch.reservations().reserveOldest();
        VpnSettings enabled = VpnSettings.DEFAULTS.with(VpnAttributes.EXPIRE_WHILE_DISABLED, false);
        broker.administration.changeVpn(enabled.with(VpnAttributes.ENABLED, false), -1);
        broker.clock.advance(Duration.ofSeconds(5));

        List<MessageSlot> expired = List.of(Objects.requireNonNull(core.reader().slot(msgId)));
        core.offer(new DeadLetterOperation(dispatch, expired, DeathReason.TTL, core))
                .await()
                .orThrow();
        broker.awaitCommitter();
        assertThat(dispatch.reservations().isHeldExpired(msgId)).isTrue();
        assertThat(broker.administration.messages(EndpointKind.QUEUE, "q").content(msgId))
                .isPresent();

        if (moved) {
            new ExportedMessages(core).remove(queue, List.of(msgId));
        } else {
            broker.administration.changeVpn(enabled, -1);
            core.dispatch().releaseHeld();
            new ExpirySweeper(core, broker.clock).runOnce();
        }
        assertThat(broker.spooled("q")).isZero();
    }

    /** A claimed expired message must not stay in flight when its removal is rejected. */
    @Test
    void rejectedRemovalAtDeliveryTimeIsRetried() {
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofSeconds(5)));
        ConsumerSession session = broker.consume("q");
        broker.clock.advance(Duration.ofSeconds(5));
        broker.rows().refuseNextAppend("disk full");

        assertThat(nextText(session)).isNull();
        broker.awaitCommitter();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
        assertThat(nextText(session)).isNull();

        assertThat(broker.spooled("q")).isZero();
    }

    /** JMS allows any long as a time to live. An overflow of the expiry time must not expire the message on arrival. */
    @Test
    void overflowingTimeToLiveMeansNoExpiry() {
        broker.createQueue("q", "q");
        for (long millis : new long[] {Long.MAX_VALUE, Long.MAX_VALUE - broker.clock.millis()}) {
            assertThat(broker.publish(message("m", Duration.ofMillis(millis)))).isInstanceOf(Stored.class);
        }

        broker = broker.restarted();

        ConsumerSession session = broker.consume("q");
        assertThat(next(session).expirationMillis()).isZero();
        assertThat(next(session).expirationMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void expiryTimeSurvivesARestart() {
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofSeconds(5)));
        broker.backgroundTasks.runAll();

        broker = broker.restarted();
        broker.clock.advance(Duration.ofSeconds(5));

        assertThat(nextText(broker.consume("q"))).isNull();
        assertThat(broker.spooled("q")).isZero();
    }

    /** Spooled times never decrease, but deadlines are computed from the wall clock [LOG.md L20]. */
    @Test
    void deadlinesFollowTheWallClockAfterItStepsBack() {
        broker.createQueue("q", "q");
        broker.publish(message("first", Duration.ZERO));
        long firstMillis = broker.clock.millis();
        broker.clock.jump(Duration.ofSeconds(-30));

        broker.publish(message("second", Duration.ofSeconds(5)));

        ConsumerSession session = broker.consume("q");
        next(session);
        Delivery second = next(session);
        assertThat(second.spooledTimeMillis()).isEqualTo(firstMillis);
        assertThat(second.expirationMillis()).isEqualTo(firstMillis - 25_000);
    }

    @Test
    void unconfirmedClockJumpAffectsNeitherExpiryNorSpooledTime() {
        broker.close();
        SettableClock database = new SettableClock();
        broker = TestVpn.start(new SettableClock(), database);
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ofHours(1)));

        broker.clock.jump(Duration.ofDays(30));
        broker.backgroundTasks.runAll();
        broker.publish(message("later", Duration.ZERO));

        ConsumerSession session = broker.consume("q");
        assertThat(TestVpn.text(next(session))).isEqualTo("m");
        assertThat(next(session).spooledTimeMillis()).isCloseTo(database.millis(), within(60_000L));
        assertThat(broker.isClockRefused()).isTrue();
    }

    @Test
    void messageIsDeliveredUncountedAfterAFailedBodyRead() {
        broker.close();
        broker = TestVpn.start(settings -> settings.withCacheBytes(0));
        broker.createQueue("q", "q");
        broker.publish(message("m", Duration.ZERO));
        ConsumerSession session = broker.consume("q");
        broker.rows().failNext(InMemoryVpnStore.Call.READ, InMemoryVpnStore.Fault.NOT_DONE);

        org.assertj.core.api.Assertions.assertThatThrownBy(() -> receiveNow(session))
                .isInstanceOf(BrokerException.class);

        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
        assertThat(next(session).deliveryCount()).isEqualTo(1);
    }
}
