package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RefusedTopicChangeTest extends ClientFixture {
    private static final String TOPIC = "jms.topic.prices";

    @BeforeEach
    void fillSubscription() {
        subscribe(TOPIC);
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createTopic(TOPIC), "kept");
        }
    }

    @Test
    void keepsTheMessagesWhenTheNewTopicIsDenied() {
        var rules = ObjectKind.ACL_PROFILE
                .attributes()
                .defaults()
                .with(AclProfileAttributes.CONNECT, DefaultAction.ALLOW)
                .with(AclProfileAttributes.SUBSCRIBE, DefaultAction.DISALLOW);
        broker.administration("default").objects().change(ObjectName.of(ObjectKind.ACL_PROFILE, "default"), rules, -1);

        assertThatThrownBy(() -> subscribe("other")).isInstanceOf(JMSSecurityRuntimeException.class);

        assertThat(purge()).isEqualTo(1);
    }

    @Test
    void dropsTheArtemisPrefixOnlyOnceTheSubscriptionIsEmpty() {
        assertThatThrownBy(() -> subscribe("prices")).hasMessageContaining("reprise.mode");

        assertThat(purge()).isEqualTo(1);
        subscribe("prices");
    }

    private void subscribe(String topic) {
        try (JMSContext context = factory.createContext()) {
            context.createSharedDurableConsumer(context.createTopic(topic), "audit");
        }
    }

    private long purge() {
        return broker.administration("default").purge(EndpointKind.TOPIC_ENDPOINT, "audit");
    }
}
