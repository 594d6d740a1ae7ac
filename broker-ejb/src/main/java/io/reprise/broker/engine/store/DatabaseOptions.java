package io.reprise.broker.engine.store;

import io.reprise.broker.engine.configuration.Configuration;
import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.model.format.FormatLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The timeouts of the store, and when it raises the format level.
 *
 * @param liveOwnerWait how long a start waits for the current owner to release the VPN, for example one that was just
 *     killed [LOG.md L10]
 * @param ownerSilence how long an owner may be silent before it is considered dead; whole seconds
 * @param answerTimeout how long a statement may take before its connection is abandoned
 * @param idleTransaction how long a transaction may be idle, for example in a paused process, before the database rolls
 *     it back [LOG.md L1]; whole seconds
 * @param minimumLevel the level to which every start raises the database; tests of rolling upgrades lower it
 * @param positionFile the file of the {@link RestoreDetector}; empty outside an application server
 */
public record DatabaseOptions(
        Duration liveOwnerWait,
        Duration ownerSilence,
        Duration answerTimeout,
        Duration idleTransaction,
        UpgradePolicy upgrade,
        FormatLevel minimumLevel,
        Optional<Path> positionFile) {
    public DatabaseOptions(
            Duration liveOwnerWait, Duration ownerSilence, Duration answerTimeout, Duration idleTransaction) {
        this(
                liveOwnerWait,
                ownerSilence,
                answerTimeout,
                idleTransaction,
                UpgradePolicy.AUTOMATIC,
                FormatLevel.MINIMUM,
                Optional.empty());
    }

    public static DatabaseOptions defaults() {
        return from(Configuration.defaults());
    }

    public static DatabaseOptions from(Configuration configuration) {
        return new DatabaseOptions(
                configuration.millis(EngineKeys.LIVE_OWNER_WAIT),
                configuration.seconds(EngineKeys.OWNER_SILENCE),
                configuration.millis(EngineKeys.ANSWER_TIMEOUT),
                configuration.seconds(EngineKeys.IDLE_TRANSACTION),
                UpgradePolicy.AUTOMATIC,
                FormatLevel.MINIMUM,
                Optional.ofNullable(System.getProperty("jboss.server.data.dir"))
                        .map(folder -> Path.of(folder, "reprise-log-positions")));
    }

    public DatabaseOptions withLiveOwnerWait(Duration value) {
        return new DatabaseOptions(
                value, ownerSilence, answerTimeout, idleTransaction, upgrade, minimumLevel, positionFile);
    }

    public DatabaseOptions withOwnerSilence(Duration value) {
        return new DatabaseOptions(
                liveOwnerWait, value, answerTimeout, idleTransaction, upgrade, minimumLevel, positionFile);
    }

    public DatabaseOptions withAnswerTimeout(Duration value) {
        return new DatabaseOptions(
                liveOwnerWait, ownerSilence, value, idleTransaction, upgrade, minimumLevel, positionFile);
    }

    public DatabaseOptions withIdleTransaction(Duration value) {
        return new DatabaseOptions(
                liveOwnerWait, ownerSilence, answerTimeout, value, upgrade, minimumLevel, positionFile);
    }

    DatabaseOptions withPositionFile(Path value) {
        return new DatabaseOptions(
                liveOwnerWait, ownerSilence, answerTimeout, idleTransaction, upgrade, minimumLevel, Optional.of(value));
    }

    public DatabaseOptions withUpgrade(UpgradePolicy value) {
        return new DatabaseOptions(
                liveOwnerWait, ownerSilence, answerTimeout, idleTransaction, value, minimumLevel, positionFile);
    }

    public DatabaseOptions withMinimumLevel(FormatLevel value) {
        return new DatabaseOptions(
                liveOwnerWait, ownerSilence, answerTimeout, idleTransaction, upgrade, value, positionFile);
    }
}
