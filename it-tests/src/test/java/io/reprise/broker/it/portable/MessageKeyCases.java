package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

/** Groups, duplicate ids and last values under Artemis's names, in the application {@code keys}. */
interface MessageKeyCases {
    /** Returns the management operation that makes the application's queue of prices a last-value queue. */
    static ModelNode addLastValueSetting() {
        ModelNode add = Operations.createAddOperation(Operations.createAddress(
                "subsystem", "messaging-activemq", "server", "default", "address-setting", "jms.queue.Prices"));
        add.get("last-value-queue").set(true);
        return add;
    }

    @Test
    default void aBeanHandlesEachGroupInOrderOneMessageAtATime() throws Exception {
        PortableApplications.sendAndExpect(
                "/keys/keys", Collections.nCopies(120, "in order").toArray(String[]::new));
    }

    @Test
    default void aRepeatedDuplicateIdArrivesOnce() throws Exception {
        assertThat(new ApplicationClient("/keys/keys").run("duplicate")).containsExactly("first");
    }

    @Test
    default void aTransactionThatRepeatsItsDuplicateIdIsRefused() throws Exception {
        assertThat(new ApplicationClient("/keys/keys").run("transaction"))
                .containsExactly("refused", "debit", "credit");
    }

    @Test
    default void aPollGetsTheNonPersistentMessagesThatWereJustSent() throws Exception {
        assertThat(new ApplicationClient("/keys/poll").run("")).hasSize(24).containsOnly("10");
    }

    @Test
    default void aLastValueReplacesTheWaitingOne() throws Exception {
        assertThat(new ApplicationClient("/keys/keys").run("lastValue")).containsExactly("b1", "plain", "plain", "a3");
    }
}
