package io.reprise.broker.engine.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredSelectorTest {
    @ParameterizedTest
    @ValueSource(strings = {"TRUE = -1", "a LIKE 'x' < 1"})
    void keepsAllMessagesWhenAStoredSelectorIsNoLongerValid(String selector) {
        EndpointKind kind = EndpointKind.TOPIC_ENDPOINT;
        EndpointSettings settings = EndpointSettings.temporary(kind, false, selector);
        EndpointConfig stored = new EndpointConfig(1, kind, "old", settings, 1, 0, List.of());
        EndpointDirectory directory = new EndpointDirectory();

        directory.put(stored);

        assertThat(directory.byName(kind, "old")).isEqualTo(stored);
        assertThat(directory.matchesSelector(
                        stored, new ArrivedMessage(Message.to(TopicName.of("t")).build(), 0)))
                .isTrue();
    }
}
