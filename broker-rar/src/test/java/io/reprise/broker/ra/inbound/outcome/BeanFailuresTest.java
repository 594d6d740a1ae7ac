package io.reprise.broker.ra.inbound.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.DeliveryFailure;
import jakarta.ejb.EJBException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class BeanFailuresTest {
    @Test
    void keepsTheCausesAndDropsTheContainersWrapper() {
        RuntimeException own = new RuntimeException("Could not book", new SQLException("Deadlock found"));

        DeliveryFailure failure = BeanFailures.describe(new EJBException(own));

        assertThat(failure.summary())
                .isEqualTo(
                        "java.lang.RuntimeException: Could not book; caused by java.sql.SQLException: Deadlock found");
        assertThat(failure.stackTrace())
                .startsWith("java.lang.RuntimeException: Could not book\n\tat "
                        + getClass().getName())
                .contains("\nCaused by: java.sql.SQLException: Deadlock found\n\tat ");
        assertThat(failure.stackTrace().lines().count()).isLessThanOrEqualTo(26);
    }

    @Test
    void endsAtACycleOfCauses() {
        RuntimeException outer = new RuntimeException("outer");
        outer.initCause(new IllegalStateException("inner", outer));

        assertThat(BeanFailures.describe(outer).chain())
                .map(DeliveryFailure.Cause::message)
                .containsExactly("outer", "inner");
    }
}
