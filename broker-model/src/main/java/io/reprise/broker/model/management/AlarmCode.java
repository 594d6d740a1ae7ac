package io.reprise.broker.model.management;

import java.util.Locale;

/**
 * The conditions that need an operator's attention. Their names never change. {@code docs/reference/events.md} is
 * generated from this enum.
 */
public enum AlarmCode {
    MESSAGES_HELD(
            "endpoint",
            "Messages are held because they are corrupt, or their dead message queue is missing, disabled or full. Expired messages are also held while the server has no heap for more dead letters. So are dead letters that keep failing or are rejected.",
            "Check `heldReason` on the messages in state `held`. Create, enable or drain the dead message"
                    + " queue, and they move automatically. If the heap is the reason, follow `heap-filling`. Retry or delete a held dead letter. Corrupt messages can only be deleted."),
    DEAD_MESSAGE_QUEUE_FILLING(
            "queue",
            "A dead message queue uses more than 80 % of its quota, not counting the part that `spoolReservePercent` reserves.",
            "Check `deathReason` and `deathEndpointName`, then use `retryMsgs` or `deleteMsgs`, or raise "
                    + "the quota (`maxMsgSpoolBytes` if set, else `maxMsgSpoolUsage`). When the queue is full, dead messages are held on their source "
                    + "endpoints."),
    ENDPOINT_FILLING(
            "endpoint",
            "An endpoint uses more than 90 % of its quota.",
            "Check its `txFlows`, then start or add consumers, or raise the quota (`maxMsgSpoolBytes` if set, else `maxMsgSpoolUsage`). A full "
                    + "endpoint rejects new messages or dead-letters its oldest, depending on its settings."),
    VPN_SPOOL_FILLING(
            "VPN",
            "The VPN uses more than 90 % of its quota, not counting the part that `spoolReservePercent` reserves.",
            "Check the consumers and dead letters of the endpoint that the detail names, find other large ones with `where=spooledBytes%3E…`, or raise "
                    + "the VPN's `maxMsgSpoolUsage`. A full VPN stores no new messages on any endpoint."),
    REPLAY_LOG_FILLING(
            "replay log",
            "The replay log has reached 90 % of its quota, and its oldest messages are being trimmed.",
            "No action is needed if `oldestSpooledTime` is old enough. Otherwise raise `maxSpoolUsage` or"
                    + " narrow the topic filter. A running replay fails if its messages are trimmed."),
    ACTIVATION_PAUSED(
            "activation",
            "A bean has paused after consecutive failures or an outage. Its messages wait.",
            "Restore what the bean needs; the server log has its errors. It resumes when a probe succeeds. If the detail "
                    + "names no next probe, call `activations/{activation}/resume`."),
    ACTIVATION_UNBOUND(
            "activation",
            "A bean cannot consume. Its endpoint may be missing, disabled or in use, or its replay was rejected.",
            "Fix the cause given in the detail. The bean retries every `setupInterval`. If it has given "
                    + "up, call `activations/{activation}/resume`."),
    REST_CONSUMER_DOWN(
            "REST consumer",
            "A REST delivery point's target is unreachable or throttling. Messages wait without using up attempts.",
            "Start the target, or correct `remoteHost`, `remotePort`, `tlsEnabled` or its certificate. "
                    + "The target must be in `reprise.web.push.allowedTargets`. The broker retries every "
                    + "`retryDelay`."),
    DATABASE_AWAY(
            "VPN",
            "The database is unavailable, read-only or failing to write.",
            "Start the database, or fix the cause given in the detail (address, credentials, disk space)."
                    + " Stored messages are safe, and the broker resumes automatically. Sends in progress may end "
                    + "with an unknown outcome."),
    DATABASE_HISTORY_GROWS(
            "VPN",
            "InnoDB has more than a million undo records to purge. A long transaction is blocking the "
                    + "purge, so tables grow.",
            "Find the oldest transaction in `information_schema.innodb_trx` and end it. It is usually a "
                    + "dump or an idle session."),
    VPN_NOT_SERVED(
            "VPN",
            "The VPN cannot start although the database is reachable.",
            "See the detail and the server log. The broker retries every second. If the stored data is "
                    + "corrupt, use the action `repairLog` or restore a backup."),
    VPN_STANDS_BY(
            "VPN",
            "Another broker serves the VPN; this one stands by.",
            "This is normal on a standby. To make this broker active, stop the one named in the detail."),
    CLOCK_REFUSED(
            "VPN",
            "The broker is ignoring a clock jump that the database's clock does not confirm.",
            "Synchronise the clocks of the broker and the database. Until they agree, the broker "
                    + "continues from its previous time."),
    COMMITTER_STALLED(
            "VPN",
            "A commit has taken more than ten seconds and is blocking all writes to the VPN.",
            "Check the database for locks, a full disk, stalled replication or packet loss. If it is "
                    + "healthy, inspect `reprise-committer-<vpn>` in a thread dump."),
    CHECKPOINT_LAGS(
            "VPN",
            "The checkpoint is more than 200,000 log entries behind.",
            "Search the server log for `checkpoint of VPN`, and check the database's load. Until it "
                    + "catches up, restarts take longer and the log table grows."),
    STORAGE_NOT_RECLAIMED(
            "VPN",
            "For a minute, the VPN has stored more than twice the bytes that it needs, plus 1 MiB.",
            "Search the server log for `checkpoint of VPN`, `reclaiming of VPN` and `compaction of VPN`, and check the database's load."),
    MESSAGE_HISTORY_INCOMPLETE(
            "VPN",
            "In the last 24 hours, events were left out of the message history because they could not be stored. No message was lost.",
            "The alarm gives the cause. Repair the table `message_history`, or raise `maxMsgHistoryUsage` or `max_allowed_packet`."),
    SLOT_LOCKED(
            "VPN",
            "An application's database transaction has written a slot and not ended, so the messages that it sends or acknowledges are in doubt.",
            "Resume or stop the frozen server, or end its transaction with `KILL`; `information_schema.innodb_trx` lists it. If `XA RECOVER` lists it, let its transaction manager recover."),
    SHARED_DATASOURCE_UNUSABLE(
            "activation or senders",
            "The shared datasource failed its test, so transactions do not commit in one database transaction.",
            "Fix the cause given in the detail. The test is repeated every two seconds."),
    SHARED_DATASOURCE_UNVALIDATED(
            "activation or senders",
            "The shared datasource does not validate its connections, so it hands out broken ones after a restart of the database.",
            "Add the settings given in the detail to the datasource, and reload the server."),
    BRANCH_UNDECIDED(
            "VPN",
            "An XA transaction has been in doubt for more than ten minutes.",
            "Make sure that its transaction manager is running recovery. In WildFly, use "
                    + "`/subsystem=transactions/log-store=log-store:probe`. Its messages stay locked and count "
                    + "towards quotas."),
    ACTIVATION_INVALID(
            "activation",
            "A message-driven bean is deployed but receives nothing, because its activation properties are invalid.",
            "Correct the properties that the detail names, and redeploy the application."),
    SETTING_NOT_HONOURED(
            "Artemis setting",
            "A setting of WildFly's Artemis applies to a destination in Reprise, but has no effect or a different one.",
            "The detail gives the destinations, the consequence and the fix. The alarm clears within seconds of the change."),
    DESTINATION_SPLIT(
            "activation, application or connection factory",
            "Senders can reach a destination on Artemis that is consumed from Reprise. In replace mode, a factory that still sends to Artemis raises one alarm, which names the factory or its application.",
            "The detail names the route to Artemis and its fix: replace mode, another connection factory, a bridge, or leaving the bean on Artemis."),
    REDELIVERY_UNBOUNDED(
            "endpoint",
            "A message has failed 10 or more times, and no limit will end its redelivery.",
            "Fix the consumer, dead-letter, move or delete the message (`reprise message`), or set `maxRedelivery` on the endpoint or bean so that the message is dead-lettered."),
    DATABASE_UNSAFE(
            "VPN",
            "A database setting has changed so that a crash could lose commits. Persistent messages are rejected.",
            "Correct the setting that the detail names. Publishing resumes automatically."),
    DATABASE_ROLLED_BACK(
            "VPN",
            "The database lost commits while the broker ran, as when a lagging replica is promoted. The VPN recovers from the remaining data and takes a new origin.",
            "Resend what was published shortly before the failover, and expect repeated deliveries. The alarm clears after 24 hours or at a restart."),
    OWNER_UNREACHABLE(
            "VPN",
            "The VPN's owner is alive, but this node cannot reach it and is not ready.",
            "Check the network between the nodes and their cluster configuration. This node does not take over while the owner's heartbeat continues."),
    COMMITS_LOST(
            "VPN",
            "A new owner opened the VPN below a commit that this node had seen, so the database has lost commits.",
            "Check the database cluster's log. Resend what was published shortly before the failover, and expect repeated deliveries. The alarm clears after 24 hours or at a restart."),
    BRANCH_ORPHANED(
            "node",
            "XA transactions are in doubt, and the node that began them is not in the cluster.",
            "Start that node with its transaction log. If the log is lost, commit or roll back the branches listed under `transactions`."),
    COMMIT_OUTCOME_UNKNOWN(
            "transaction record",
            "An outage outlasted the wait for the outcome of a one-phase commit, so WildFly keeps a heuristic record.",
            "Run the command in the detail to delete the record, and again if the alarm stays: a recovery scan can write the record back. The broker has applied all of the transaction or none, and holds nothing for it."),
    /** Reported in the default VPN, because listeners belong to the server. */
    LISTENER_DOWN(
            "listener",
            "A listener's port cannot be opened.",
            "Free the port or create the TLS context that the detail names. The broker retries every second."),
    CONSUMERS_LOST(
            "endpoint",
            "Ten or more remote connections were lost while one message was their oldest open delivery.",
            "Check whether the message crashes its consumer. Delete it, or set `maxRedelivery` and `countLostDeliveries` so that it is dead-lettered."),
    REPLAY_STALLED(
            "endpoint",
            "A replay cannot advance, and the endpoint's live messages wait behind it.",
            "Fix the cause given in the detail: bind or resume a consumer, raise the quota (`maxMsgSpoolBytes` if set, else `maxMsgSpoolUsage`), or delete the messages that no consumer selects. `cancelReplay` restores the previous backlog."),
    /** Reported in the default VPN, because the format level belongs to the database. */
    UPGRADE_UNFINISHED(
            "database",
            "The database is still at the previous release's format level, so features that need the new one are refused.",
            "When every node runs the new release and you no longer need the way back, run `reprise upgrade finalize`."),
    RESTORE_POINT_AT_RISK(
            "VPN",
            "The replay log will soon trim, or has trimmed, messages that a recovery from an endpoint's newest restore point needs, or that point is not covered for another reason.",
            "Take a new backup with a restore point, or let the replay log keep more. Delete the points that you no longer need."),
    MESSAGE_SKIPPED(
            "endpoint",
            "A consumer has skipped a message that is too large for its protocol. The message stays on its endpoint.",
            "Consume the message inside the server, or download its payload and delete it. The alarm clears when the message is gone."),
    MESSAGES_LEFT_BEHIND(
            "queue or subscription",
            "Messages wait in Artemis without a consumer, are staged for a drain, or are still in Reprise during a move back.",
            "Run `reprise migrate drain`, with `--back` if you are moving back. Its notes say what cannot move."),
    CONSUMER_AT_LIMIT(
            "endpoint",
            "For ten seconds, a consumer has been at a limit of 1,000 or more unacknowledged messages, and others are waiting.",
            "Let the application acknowledge or commit more often, or raise the endpoint's `maxDeliveredUnackedMsgsPerFlow`."),
    REPLAY_LOG_TOO_SMALL(
            "replay log",
            "The replay log's quota has trimmed messages that were younger than its `maxMsgAge`.",
            "Raise `maxSpoolUsage`, narrow the topic filter or lower `maxMsgAge`. `reprise retention` shows how far back the log will reach at the present rate."),
    DELAY_TOO_LONG(
            "endpoint",
            "A message's delivery delay is longer than its time to live or its queue's `maxMsgAge`, so it is removed before it is due.",
            "Raise the limit that the detail names, or shorten the delay. A higher `maxMsgAge` saves the waiting messages. A time to live is fixed at the send, so send those messages again."),
    /** Reported in the default VPN, because the threads belong to the server. */
    DELIVERY_THREADS_EXHAUSTED(
            "server",
            "The beans use all delivery threads. Each bean still gets one, and its other sessions wait.",
            "See where the beans in the detail wait, with `reprise bean running --stacks`. Fix that, lower their `maxSession`, or raise the system property `reprise.maxDeliveryThreads` and restart the server."),
    SERVER_HOOK_FAILED(
            "server",
            "An internal part of WildFly that the broker uses is missing or has changed. The detail says what depends on it.",
            "If you need what the detail names, run a supported version of WildFly. Report the failure with `reprise support-bundle`."),
    MESSAGES_DISCARDED(
            "endpoint",
            "An endpoint with `rejectMsgToSenderOnDiscardBehavior=never` did not take a confirmed message, because of its size or a quota. The publisher was not told.",
            "Raise the setting that the detail names, or consume faster. To fail such sends instead, set `always`. If a replay log has recorded the messages, replay them. Once there is room, the alarm clears within five minutes."),
    ALIASES_UNRESTRICTED(
            "VPN",
            "An open VPN restricts some users, but their realm does not supply `reprise-username`. Under another name that the realm accepts, such as an email address, they get the ACL profile `default`.",
            "Give each client a client username and set the VPN's `closed`, or let the realm supply `reprise-username` and reload the server."),
    COMMIT_UNFINISHED(
            "transaction record",
            "A transaction that sent or consumed messages has not committed in another resource for 15 seconds. Its rows there are invisible and locked.",
            "Make the datasource in the detail reachable and writable, and end a database session that has lost its client. XA recovery then commits the transaction. Rolling it back or deleting its record loses the rows."),
    /** Reported in the default VPN, because the record does not say whether it involved the broker. */
    HEURISTIC_TRANSACTION(
            "transaction record",
            "WildFly does not know how a transaction ended in another resource, and will not complete it.",
            "Compare that resource's data with the messages, and commit or roll back a branch that it still lists. Then run the command in the detail."),
    JTS_UNSUPPORTED(
            "server",
            "The server uses JTS, which Reprise does not support. After a crash, a bean's rows can be written twice.",
            "Set `jts` to `false` in the `transactions` subsystem, and restart the server."),
    RECOVERY_FAILED(
            "VPN",
            "The recovery of an application's database has failed. Its endpoints deliver nothing.",
            "Fix the cause that the detail names, and repeat `reprise recover` with its restore. To resume delivery without the work, run `reprise recovery cancel`."),
    SNAPSHOTS_FILLING(
            "VPN",
            "The stored snapshots exceed 90 % of `maxSnapshotUsage`. At the quota, retained messages that need more room are refused, or not retained if they are direct.",
            "Delete snapshots, set `snapshotExpireTime`, or raise the quota."),
    APPLICATION_STOPPED(
            "application",
            "The recovery of a database has stopped an application on this server, or could not start it again.",
            "Finish or cancel the recovery. After a failed start, or on a standby, deploy the application yourself. Removing the deployment also clears the alarm."),
    REPLAY_FALLING_BEHIND(
            "endpoint or recovery",
            "A replay or recovery needs the oldest messages of a replay log that is over 95 % full, or messages that have reached 95 % of its `maxMsgAge`. It fails if they are trimmed.",
            "Raise the log's `maxSpoolUsage` or `maxMsgAge`, or let the replay run faster than the senders."),
    INDEX_DAMAGED(
            "range of log entries",
            "Rows of the table `entry_block`, which indexes the log, were damaged. The detail says whether the broker could rebuild them from the log. If it could, nothing is lost.",
            "Check the database's disk. Then run the action `repairLog`, which checks the rest of the index and clears this alarm. If the log is damaged too, restore a backup."),
    TASK_FAILING(
            "background task",
            "A background task, such as expiry or reclaiming, has failed at every attempt for a minute, although the database is reachable. The default VPN also reports the tasks of the whole server.",
            "Fix the cause that the detail and the server log name. The broker keeps trying, and the alarm clears when the task succeeds."),
    HEAP_FILLING(
            "VPN",
            "Backlogs, keys and subjects take more than 80 % of the heap that `reprise.engine.backlogMemory` allows. At 100 %, sends to the large holders are refused.",
            "Make room as the detail says, or restart the server with the heap that the detail gives."),
    MQTT_SESSION_ENDED(
            "MQTT client id",
            "The broker ended an MQTT session and deleted its waiting messages, because its queue could not take a message. The client finds no session when it returns.",
            "Find out why the client does not consume. If it needs more room, raise `reprise.wire.mqtt.sessionQueueSize`. The alarm clears after 24 hours or at a restart, and a node shows the latest 100.");

    private final String scope;
    private final String text;
    private final String whatToDo;

    AlarmCode(String scope, String text, String whatToDo) {
        this.scope = scope;
        this.text = text;
        this.whatToDo = whatToDo;
    }

    /** Returns the alarm's name in responses, log lines and metrics. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the kind of object that the alarm applies to, such as an endpoint or a VPN. */
    public String of() {
        return scope;
    }

    public Severity severity() {
        return switch (this) {
            case REPLAY_LOG_FILLING, VPN_STANDS_BY -> Severity.INFO;
            case DATABASE_AWAY,
                    DATABASE_UNSAFE,
                    DATABASE_ROLLED_BACK,
                    COMMITS_LOST,
                    VPN_NOT_SERVED,
                    COMMITTER_STALLED,
                    OWNER_UNREACHABLE,
                    LISTENER_DOWN,
                    ACTIVATION_INVALID,
                    ACTIVATION_PAUSED,
                    ACTIVATION_UNBOUND,
                    REST_CONSUMER_DOWN,
                    RECOVERY_FAILED,
                    APPLICATION_STOPPED,
                    REDELIVERY_UNBOUNDED,
                    CONSUMERS_LOST -> Severity.CRITICAL;
            default -> Severity.WARNING;
        };
    }

    /** Returns a short description. */
    public String text() {
        return text;
    }

    /** Returns the recommended action for an operator. */
    public String whatToDo() {
        return whatToDo;
    }
}
