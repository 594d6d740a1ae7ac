package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.web.TestEngine;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientUsernamesTest {
    @AutoClose
    private final TestEngine engine = new TestEngine();

    private final ClientUsernames usernames = new ClientUsernames(engine::now);

    @BeforeEach
    void start() {
        usernames.readFrom(engine.broker());
    }

    @Test
    void readsMoreThanOnePage() {
        List<String> names = IntStream.range(0, 1_010).mapToObj(n -> "till" + n).toList();
        names.forEach(this::create);

        assertThat(usernames.get()).containsAll(names);
    }

    @Test
    void returnsTheSameSetUntilANameChanges() {
        Set<String> before = usernames.get();
        engine.advance(Duration.ofSeconds(1));
        assertThat(usernames.get()).isSameAs(before);

        create("till");
        engine.advance(Duration.ofSeconds(1));

        assertThat(usernames.get()).contains("till");
    }

    private void create(String name) {
        ObjectKind kind = ObjectKind.CLIENT_USERNAME;
        engine.vpn()
                .objects()
                .create(ObjectName.of(kind, name), kind.attributes().defaults());
    }
}
