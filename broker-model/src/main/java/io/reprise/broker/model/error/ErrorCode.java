package io.reprise.broker.model.error;

import static io.reprise.broker.model.error.ErrorKind.BIND;
import static io.reprise.broker.model.error.ErrorKind.NACK;
import static io.reprise.broker.model.error.ErrorKind.REPLAY;
import static io.reprise.broker.model.error.ErrorKind.REQUEST;
import static io.reprise.broker.model.error.ErrorKind.STORE;
import static io.reprise.broker.model.error.ErrorKind.UNCERTAIN;

/**
 * The catalogue of the broker's errors. Each has a stable slug, a management API status, an HTTP status for the other
 * APIs, and a retryable flag. {@code docs/reference/errors.md} is generated from this enum.
 *
 * <p>A retryable request can be resent unchanged without causing duplicates, and may then succeed without a
 * configuration change.
 */
public enum ErrorCode {
    INVALID_PARAMETER(
            "invalid-parameter",
            REQUEST,
            SempStatus.INVALID_PARAMETER,
            400,
            Retry.NO,
            "A value is unknown, malformed or out of range."),
    MISSING_PARAMETER(
            "missing-parameter", REQUEST, SempStatus.MISSING_PARAMETER, 400, Retry.NO, "A required value is absent."),
    INVALID_TOPIC(
            "invalid-topic",
            REQUEST,
            SempStatus.INVALID_PARAMETER,
            400,
            Retry.NO,
            "The topic or filter is invalid. It must have 1–250 bytes of UTF-8, at most 128 levels and no NUL."),
    INVALID_SELECTOR(
            "invalid-selector",
            REQUEST,
            SempStatus.INVALID_PARAMETER,
            400,
            Retry.NO,
            "The message selector is invalid."),
    NOT_FOUND("not-found", REQUEST, SempStatus.NOT_FOUND, 404, Retry.NO, "The named object does not exist."),
    ALREADY_EXISTS(
            "already-exists", REQUEST, SempStatus.ALREADY_EXISTS, 409, Retry.NO, "An object of that name exists."),
    NOT_SUPPORTED(
            "not-supported",
            REQUEST,
            SempStatus.NOT_SUPPORTED,
            400,
            Retry.NO,
            "This version does not support the feature or value."),
    NOT_ALLOWED(
            "not-allowed",
            REQUEST,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "The object's state or its settings forbid the operation."),
    VERSION_CONFLICT(
            "version-conflict",
            REQUEST,
            SempStatus.NOT_ALLOWED,
            412,
            Retry.NO,
            "The object has changed since it was read, or an If-Match or If-None-Match condition failed."),
    PARSE_ERROR("parse-error", REQUEST, SempStatus.PARSE_ERROR, 400, Retry.NO, "The request cannot be parsed."),
    UNAUTHORIZED("unauthorized", REQUEST, SempStatus.UNAUTHORIZED, 401, Retry.NO, "Authentication is required."),
    ACCESS_DENIED(
            "access-denied",
            REQUEST,
            SempStatus.UNAUTHORIZED,
            403,
            Retry.NO,
            "The user lacks a role or permission, or the request's origin is not allowed."),
    SUBSCRIPTION_LIMIT(
            "subscription-limit",
            REQUEST,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "The VPN has reached its subscription limit."),
    TOO_MANY_CONNECTIONS(
            "too-many-connections",
            REQUEST,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "The server has reached its limit of live streams (reprise.web.maxConnections)."),
    DIRECT_IN_TRANSACTION(
            "direct-in-transaction",
            REQUEST,
            SempStatus.NOT_ALLOWED,
            400,
            Retry.NO,
            "A direct message cannot be sent in a transaction."),
    INTERNAL_ERROR(
            "internal-error",
            REQUEST,
            SempStatus.NOT_ALLOWED,
            500,
            Retry.NO,
            "An internal error occurred. See the server log."),

    NO_SUCH_QUEUE(
            "no-such-queue",
            NACK,
            SempStatus.NOT_FOUND,
            404,
            Retry.NO,
            "The message names a queue that does not exist."),
    INGRESS_DISABLED(
            "ingress-disabled",
            NACK,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "A matching endpoint has ingressEnabled=false."),
    MESSAGE_TOO_BIG(
            "message-too-big",
            NACK,
            SempStatus.NOT_ALLOWED,
            413,
            Retry.NO,
            "The message exceeds a matching endpoint's maxMsgSize, the replay log's quota, the storage limit or what the protocol can carry."),
    QUEUE_QUOTA_EXCEEDED(
            "queue-quota-exceeded", NACK, SempStatus.NOT_ALLOWED, 503, Retry.YES, "A matching endpoint is full."),
    VPN_QUOTA_EXCEEDED(
            "vpn-quota-exceeded",
            NACK,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "The VPN's spool or its quota for snapshots is full, or the rest of the spool or of the server's heap is kept for endpoints that hold little."),
    LOW_PRIORITY_REJECTED(
            "low-priority-rejected",
            NACK,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "A matching endpoint has reached its rejectLowPriorityMsgLimit."),
    NO_SUBSCRIPTION_MATCH(
            "no-subscription-match",
            NACK,
            SempStatus.NOT_ALLOWED,
            404,
            Retry.NO,
            "No endpoint matches, and the VPN rejects such messages."),
    PUBLISHER_SEQUENCE_BELOW_WINDOW(
            "publisher-sequence-below-window",
            NACK,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "The publisher sequence is more than 1,024 below the highest accepted one, so it cannot be "
                    + "checked for duplicates."),
    DUPLICATE_ID(
            "duplicate-id",
            NACK,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "A transaction repeats an _AMQ_DUPL_ID, and also has messages without a duplicate id."),
    REPLAY_LOG_QUOTA_EXCEEDED(
            "replay-log-quota-exceeded",
            NACK,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "No room became available in the replay log within replayLogWait."),
    NOT_STORED("not-stored", NACK, SempStatus.NOT_ALLOWED, 503, Retry.YES, "The database rejected the write."),
    VPN_STARTING("vpn-starting", NACK, SempStatus.NOT_ALLOWED, 503, Retry.YES, "The VPN is still recovering."),
    VPN_DOWN(
            "vpn-down",
            NACK,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "The VPN is stopped, stopping, disabled or not owned by this server."),
    BACK_PRESSURE(
            "back-pressure",
            NACK,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "The broker is overloaded and could not accept the message in time."),

    OUTCOME_UNKNOWN(
            "outcome-unknown",
            UNCERTAIN,
            SempStatus.NOT_ALLOWED,
            504,
            Retry.NO,
            "The operation timed out or lost its database connection, and may have been stored. Resend "
                    + "messages with the same publisher sequence."),

    MAX_BIND_COUNT_REACHED(
            "max-bind-count-reached",
            BIND,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "The endpoint has reached its consumer limit (maxBindCount)."),
    EGRESS_DISABLED(
            "egress-disabled", BIND, SempStatus.NOT_ALLOWED, 409, Retry.NO, "The endpoint has egressEnabled=false."),
    ENDPOINT_DELETED(
            "endpoint-deleted", BIND, SempStatus.NOT_FOUND, 410, Retry.NO, "The consumer's endpoint was deleted."),
    CONSUMER_ENDED(
            "consumer-ended",
            BIND,
            SempStatus.NOT_ALLOWED,
            410,
            Retry.NO,
            "The broker closed the consumer. Settle its remaining messages and create a new one."),
    TOO_MANY_CONSUMERS(
            "too-many-consumers",
            BIND,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "The limit of HTTP consumers has been reached (reprise.web.maxConsumers or "
                    + "reprise.web.maxConsumersPerUser)."),

    XA_UNKNOWN_BRANCH(
            "xa-unknown-branch",
            ErrorKind.XA,
            SempStatus.NOT_FOUND,
            404,
            Retry.NO,
            "No transaction branch has this XID."),
    XA_DUPLICATE_BRANCH(
            "xa-duplicate-branch",
            ErrorKind.XA,
            SempStatus.ALREADY_EXISTS,
            409,
            Retry.NO,
            "A transaction branch with this XID already exists."),
    XA_HEURISTIC_COMMIT(
            "xa-heuristic-commit",
            ErrorKind.XA,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "An administrator has already committed the branch."),
    XA_HEURISTIC_ROLLBACK(
            "xa-heuristic-rollback",
            ErrorKind.XA,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "An administrator has already rolled back the branch."),
    DELIVERY_LOST(
            "delivery-lost",
            ErrorKind.XA,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "An acknowledged message had already gone back to its endpoint, for example after a takeover. Nothing in the transaction was committed."),
    XA_PROTOCOL(
            "xa-protocol",
            ErrorKind.XA,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "The branch's state does not allow this step."),

    REPLAY_DISABLED(
            "replay-disabled",
            REPLAY,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "The VPN has no replay log, or the log has egressEnabled=false."),
    REPLAY_START_TIME_NOT_AVAILABLE(
            "replay-start-time-not-available",
            REPLAY,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "The start time is in the future or before the replay log was created, or later messages have been trimmed."),
    REPLAY_START_MESSAGE_UNAVAILABLE(
            "replay-start-message-unavailable",
            REPLAY,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "The replay log does not hold the named message."),
    REPLAY_TEMPORARY_ENDPOINT(
            "replay-temporary-endpoint",
            REPLAY,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "A temporary endpoint cannot be replayed."),
    REPLAY_BROWSER(
            "replay-browser", REPLAY, SempStatus.NOT_ALLOWED, 409, Retry.NO, "A browser cannot request a replay."),
    REPLAY_NOT_EXCLUSIVE(
            "replay-not-exclusive",
            REPLAY,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "A client can replay only an exclusive endpoint."),
    REPLAY_NOT_ACTIVE_FLOW(
            "replay-not-active-flow",
            REPLAY,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "Only the endpoint's active consumer can start a replay."),
    REPLAY_NOT_RUNNING(
            "replay-not-running",
            REPLAY,
            SempStatus.NOT_ALLOWED,
            409,
            Retry.NO,
            "No replay is running on the endpoint."),

    STEPPED_DOWN(
            "stepped-down", STORE, SempStatus.NOT_ALLOWED, 503, Retry.YES, "Another broker has taken over the VPN."),
    DATABASE_UNAVAILABLE(
            "database-unavailable", STORE, SempStatus.NOT_ALLOWED, 503, Retry.YES, "The database cannot be reached."),
    LIVE_OWNER_EXISTS(
            "live-owner-exists",
            STORE,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.YES,
            "Another live broker owns the VPN on this database."),
    BAD_DATABASE_SETTINGS(
            "bad-database-settings",
            STORE,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.NO,
            "A database setting is unsafe or unsupported."),
    DATABASE_ACCESS_REFUSED(
            "database-access-refused",
            STORE,
            SempStatus.NOT_ALLOWED,
            503,
            Retry.NO,
            "The database denied access, or the schema is missing or newer than this broker."),
    LOG_INCOMPLETE(
            "log-incomplete",
            STORE,
            SempStatus.NOT_ALLOWED,
            500,
            Retry.NO,
            "Log entries after the checkpoint are missing. The database is corrupt or was only partly restored."),
    CORRUPT_ENTRY_HEAD(
            "corrupt-entry-head",
            STORE,
            SempStatus.NOT_ALLOWED,
            500,
            Retry.NO,
            "A log entry needed for recovery is corrupt. The VPN stops until an administrator accepts the loss"
                    + " with `repairLog`, or restores the database."),
    CORRUPT_CHECKPOINT(
            "corrupt-checkpoint",
            STORE,
            SempStatus.NOT_ALLOWED,
            500,
            Retry.NO,
            "A checkpoint row is corrupt or does not belong to this log. Until the database is restored, the VPN stops, or cannot read or trim that part of its replay log."),
    CORRUPT_BODY(
            "corrupt-body",
            STORE,
            SempStatus.NOT_ALLOWED,
            500,
            Retry.NO,
            "A message body failed its checksum and cannot be delivered.");

    private enum Retry {
        YES,
        NO
    }

    private final String slug;
    private final ErrorKind kind;
    private final SempStatus semp;
    private final int httpStatus;
    private final Retry retry;
    private final String text;

    ErrorCode(String slug, ErrorKind kind, SempStatus semp, int httpStatus, Retry retry, String text) {
        this.slug = slug;
        this.kind = kind;
        this.semp = semp;
        this.httpStatus = httpStatus;
        this.retry = retry;
        this.text = text;
    }

    /** Returns the error's name in responses, events and metrics. A published slug never changes. */
    public String slug() {
        return slug;
    }

    public ErrorKind kind() {
        return kind;
    }

    /** Returns the status for the management API's error envelope. */
    public SempStatus semp() {
        return semp;
    }

    /** Returns the HTTP status used outside the management API. */
    public int httpStatus() {
        return httpStatus;
    }

    /** Returns the management API's HTTP status. As in SEMP, most client errors, even not-found, are 400. */
    public int sempHttpStatus() {
        return switch (httpStatus) {
            case 401, 403, 412 -> httpStatus;
            default -> httpStatus >= 500 ? httpStatus : 400;
        };
    }

    public boolean retryable() {
        return retry == Retry.YES;
    }

    /** Returns a short description. */
    public String text() {
        return text;
    }
}
