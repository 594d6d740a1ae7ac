package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.OwnedEpoch;

/** Where a VPN's calls go until its owner changes: this node's engine or another node. */
public sealed interface Target {
    long epochNumber();

    /** Whether the owner cannot serve the VPN because its data is damaged. */
    boolean isDamaged();

    record Local(OwnedEpoch epoch) implements Target {
        @Override
        public long epochNumber() {
            return epoch.epoch();
        }

        @Override
        public boolean isDamaged() {
            return epoch.isDamaged();
        }
    }

    record Remote(ClusterLink link) implements Target {
        @Override
        public long epochNumber() {
            return link.epoch();
        }

        @Override
        public boolean isDamaged() {
            return link.terms().damaged();
        }
    }
}
