package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** Validates the settings of partitioned queues. */
final class PartitionedQueues {
    private PartitionedQueues() {}

    /**
     * @throws BrokerException {@code INVALID_PARAMETER} if the other settings are incompatible with partitioning
     */
    static void check(String label, EndpointSettings settings) {
        if (settings.partitionCount() == 0) {
            return;
        }
        String description = label + " with partitionCount=" + settings.partitionCount();
        if (settings.accessType() == AccessType.EXCLUSIVE) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, description, "accessType=exclusive", "accessType=non-exclusive");
        }
        if (settings.isLastValueQueue()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, description, "maxMsgSpoolUsage=0, a last-value queue", "1 or more");
        }
    }

    /** Stored messages keep their partitions, so a new count could split one key's messages between two. */
    static void rejectChangeWithMessages(EndpointConfig before, EndpointSettings after, Holdings holdings) {
        if (after.partitionCount() != before.settings().partitionCount() && holdings.total() > 0) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "partitionCount of " + before.label(),
                    holdings.describe(),
                    "none: drain or purge it first");
        }
    }
}
