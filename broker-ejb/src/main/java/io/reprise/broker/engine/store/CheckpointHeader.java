package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * The range of commits that a recovery must apply.
 *
 * @param originBits the VPN's random id, which forms half of each {@code replicationGroupMsgId}
 * @param checkpoint the VPN's checkpoint row; null if there is none yet, in which case recovery starts at commit 1
 * @param tailCommitNo the last commit of the log, which this takeover wrote
 */
public record CheckpointHeader(long originBits, @Nullable Checkpoint checkpoint, long tailCommitNo) {}
