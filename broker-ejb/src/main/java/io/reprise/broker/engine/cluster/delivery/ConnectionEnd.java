package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.model.consumer.RemoteConnection;

/** The ways in which a {@link RemoteConnection} ends. */
enum ConnectionEnd {
    CLOSED,
    LOST,
    ABORTED;

    void apply(RemoteConnection connection) {
        switch (this) {
            case CLOSED -> connection.close();
            case LOST -> connection.lost();
            case ABORTED -> connection.abort();
        }
    }
}
