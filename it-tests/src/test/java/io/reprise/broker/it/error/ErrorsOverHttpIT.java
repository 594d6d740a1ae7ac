package io.reprise.broker.it.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.BrokerState;
import io.reprise.broker.it.fixture.ManagementSuite;
import java.util.List;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Provokes the catalogue's errors over HTTP, and checks their status, code and text, and that the request changed
 * nothing.
 */
@RunAsClient
class ErrorsOverHttpIT extends ManagementSuite {
    static List<ErrorCase> provocations() {
        return ErrorCase.all();
    }

    @AfterAll
    static void deleteVpn() {
        ErrorCase.deleteVpn();
    }

    @ParameterizedTest
    @MethodSource("provocations")
    void errorResponseMatchesCatalogueAndChangesNothing(ErrorCase errorCase) {
        ErrorCase.createVpn();
        errorCase.setUp().run();
        String before = BrokerState.read();

        ApiResponse response = errorCase.request().get();

        if (errorCase.semp()) {
            assertThat(response.sempError())
                    .as(response.text())
                    .isEqualTo(errorCase.code().sempHttpStatus() + " "
                            + errorCase.code().semp().code() + " "
                            + errorCase.code().semp());
            assertThat(response.sempText()).contains(errorCase.text());
        } else {
            assertThat(response.problem())
                    .as(response.text())
                    .isEqualTo(errorCase.code().httpStatus() + " "
                            + errorCase.code().slug());
            assertThat(response.json().getString("detail")).contains(errorCase.text());
            assertThat(response.json().getString("title"))
                    .isEqualTo(errorCase.code().text());
            assertThat(response.header("Retry-After").isEmpty())
                    .isEqualTo(!errorCase.code().retryable());
        }
        assertThat(BrokerState.read()).isEqualTo(before);
    }
}
