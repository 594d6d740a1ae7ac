package io.reprise.broker.engine.access;

import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicName;
import org.jspecify.annotations.Nullable;

/**
 * The authorisation under which messages were submitted. The VPN's commit thread rechecks it when it stores them, so
 * that a completed change of the access rules also applies to queued messages. The check is only a comparison while the
 * configuration is unchanged. Immutable.
 */
public interface PublishRight {
    /** Allows every publish. */
    PublishRight UNRESTRICTED = (directory, topic) -> null;

    /** Returns the publisher's username; {@code default} for a client without credentials. */
    default String username() {
        return ClientIdentity.DEFAULT_USERNAME;
    }

    /** Returns why publishing to the topic is no longer allowed, or null. Called on the committer thread. */
    @Nullable
    BrokerException recheck(EndpointDirectory directory, TopicName topic);
}
