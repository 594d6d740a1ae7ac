package io.reprise.broker.ra.environment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.BackgroundErrors;
import io.reprise.broker.engine.fixture.BrokerThreads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

class BackgroundErrorsRegistrationTest {
    @SuppressWarnings("NullAway.Init")
    private ExtensionContext context;

    @RegisterExtension
    final BeforeEachCallback keepContext = current -> context = current;

    @Test
    void anErrorInTheBackgroundFailsATestOfTheAdapter() throws InterruptedException {
        Thread thread = new BrokerThreads("example").newThread(() -> Integer.parseInt("oops"));
        thread.start();
        thread.join();

        assertThatThrownBy(() -> new BackgroundErrors().afterTestExecution(context))
                .hasMessageContaining("oops");
    }
}
