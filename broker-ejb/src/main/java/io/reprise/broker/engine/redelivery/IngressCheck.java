package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.AdmissionCheck;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.Refusals;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Describes how an endpoint turns published messages away, as long as the cause lasts. Used for one check. */
public record IngressCheck(VpnCore core, EndpointDispatch endpoint, EndpointSummary stored, DispatchCounters counters) {
    static final int FULL_PERCENT = 90;

    private static final long RECENT_MILLIS = Duration.ofMinutes(5).toMillis();

    /** A sender's single mistake says nothing about the endpoint. */
    private static final int MIN_UNSUITABLE_MESSAGES = 3;

    Optional<String> describeRefusals() {
        return endpoint.refusals()
                .filter(this::lasts)
                .map(refusals -> ConditionCheck.count(refusals.count(), "send", "sends")
                        + " refused since " + ConditionCheck.time(refusals.sinceMillis()) + ", from "
                        + String.join(", ", refusals.senders())
                        + ": " + explain(refusals.cause(), refusals.last()) + ".");
    }

    Optional<String> describeDiscards() {
        return endpoint.lastDiscard()
                .filter(last -> lasts(last.cause(), last.moment()))
                .map(this::describe)
                .or(() -> endpoint.overlongDelays().describe(core.clock().millis()));
    }

    /** Describes the confirmed messages that an endpoint has skipped because of their size or a quota. */
    public static Optional<String> describeLoss(VpnCore core, EndpointDispatch endpoint) {
        return endpoint.lastLoss().isEmpty()
                ? Optional.empty()
                : new IngressCheck(
                                core,
                                endpoint,
                                endpoint.storedSummary(),
                                endpoint.metrics().counters())
                        .describeLoss();
    }

    /** A loss stays visible for some minutes, because a consumer can make room before anyone has looked. */
    private Optional<String> describeLoss() {
        return endpoint.lastLoss()
                .filter(last -> lasts(last.cause(), last.moment()) || isRecent(last.moment()))
                .map(this::describe);
    }

    private String describe(EndpointDispatch.Discard last) {
        return "Published messages are discarded (" + explain(last.cause(), last.moment()) + "); "
                + counters.discarded() + " so far.";
    }

    private boolean isRecent(Refusals.Moment last) {
        return last.settings().equals(settings()) && ageMillis(last) < RECENT_MILLIS;
    }

    private boolean lasts(Refusals refusals) {
        boolean concernsEndpoint = switch (refusals.cause()) {
            case MESSAGE_TOO_BIG, LOW_PRIORITY_REJECTED ->
                refusals.count() >= MIN_UNSUITABLE_MESSAGES && refusals.last().accepted() == counters.accepted();
            default -> true;
        };
        return concernsEndpoint && lasts(refusals.cause(), refusals.last());
    }

    private boolean lasts(ErrorCode cause, Refusals.Moment last) {
        if (isSilent(last.settings()) != isSilent(settings())) {
            return false;
        }
        return switch (cause) {
            case QUEUE_QUOTA_EXCEEDED ->
                last.settings().overflowPolicy() == settings().overflowPolicy()
                        && isFull(stored.usedBytes(), settings().maxSpoolBytes(), last);
            case VPN_QUOTA_EXCEEDED ->
                isFull(vpnUsedBytes(), vpnQuotaBytes(), last)
                        || lackOfRoom(last).isPresent()
                        || (core.room().isFullerThan(FULL_PERCENT) && ageMillis(last) < Refusals.GAP_MILLIS);
            case INGRESS_DISABLED -> last.settings().equals(settings());
            default -> isRecent(last);
        };
    }

    private static boolean isSilent(EndpointSettings settings) {
        return settings.rejectMsgToSender() == RejectToSender.NEVER;
    }

    /** The little room that a slow consumer makes does not count, or the condition would change too often for an alert to fire. */
    private boolean isFull(long usedBytes, long quotaBytes, Refusals.Moment last) {
        boolean nearlyFull = 100.0 * usedBytes / quotaBytes > FULL_PERCENT;
        boolean unchanged = usedBytes + last.messageBytes() > quotaBytes && last.accepted() == counters.accepted();
        return quotaBytes > 0
                && (nearlyFull
                        ? unchanged || ageMillis(last) < Refusals.GAP_MILLIS
                        : unchanged && ageMillis(last) < RECENT_MILLIS);
    }

    private String explain(ErrorCode cause, Refusals.Moment last) {
        return switch (cause) {
            case QUEUE_QUOTA_EXCEEDED ->
                String.format(
                        Locale.ROOT,
                        "the quota of %,d B has no room for %,d B; see %s",
                        settings().maxSpoolBytes(),
                        last.messageBytes(),
                        AdmissionCheck.quotaSetting(settings()));
            case VPN_QUOTA_EXCEEDED ->
                lackOfRoom(last)
                        .orElseGet(() -> core.room().usage().memory().isFullerThan(FULL_PERCENT)
                                ? "the server's heap is nearly full; see the alarm heap-filling"
                                : String.format(
                                        Locale.ROOT,
                                        "the VPN's quota had no room for %,d B; its maxMsgSpoolUsage allows %,d B",
                                        last.messageBytes(),
                                        vpnQuotaBytes()));
            case MESSAGE_TOO_BIG ->
                String.format(
                        Locale.ROOT,
                        "%s: %,d B, and maxMsgSize is %,d B",
                        cause.slug(),
                        last.messageBytes(),
                        settings().maxMsgSizeBytes());
            case INGRESS_DISABLED -> "ingressEnabled is false";
            default -> cause.slug();
        };
    }

    private Optional<String> lackOfRoom(Refusals.Moment last) {
        return Optional.ofNullable(core.room().check(endpoint.config().id(), last.messageBytes(), 0, 0));
    }

    private long ageMillis(Refusals.Moment last) {
        return core.clock().millis() - last.timeMillis();
    }

    private long vpnUsedBytes() {
        return core.summary().spooledBytes() + core.summary().reservedBytes();
    }

    private long vpnQuotaBytes() {
        return core.directory().vpn().settings().maxSpoolBytes();
    }

    private EndpointSettings settings() {
        return endpoint.config().settings();
    }
}
