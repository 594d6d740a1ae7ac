package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.server.ServerManagement;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

/** The cases in which an application relies on the server's address settings, selectors and diverts. */
interface ServerSettingsCases {

    static void configure(ServerManagement management) {
        add(
                management,
                "address-setting",
                "jms.queue.cfg.#",
                "redelivery-delay=100",
                "dead-letter-address=jms.queue.cfg.dead");
        add(management, "address-setting", "jms.queue.cfg.*", "redelivery-multiplier=3", "max-redelivery-delay=400");
        add(management, "address-setting", "jms.queue.cfg.retry", "max-delivery-attempts=4");
        add(
                management,
                "address-setting",
                "jms.queue.cfg.patient",
                "max-delivery-attempts=-1",
                "max-redelivery-delay=10");
        add(management, "address-setting", "jms.queue.cfg.brief", "expiry-delay=50");
        add(management, "address-setting", "jms.queue.cfg.latest", "last-value-queue=true");
        add(
                management,
                "address-setting",
                "jms.queue.cfg.full",
                "address-full-policy=FAIL",
                "max-size-bytes=20000",
                "page-size-bytes=10000");
        add(
                management,
                "address-setting",
                "jms.topic.cfg.#",
                "max-delivery-attempts=2",
                "max-redelivery-delay=100",
                "redelivery-delay=100",
                "dead-letter-address=jms.queue.cfg.dead");
        add(
                management,
                "divert",
                "copy",
                "divert-address=jms.queue.cfg.source",
                "forwarding-address=jms.queue.cfg.copy");
        add(
                management,
                "divert",
                "urgent",
                "divert-address=jms.queue.cfg.source",
                "forwarding-address=jms.queue.cfg.urgent",
                "exclusive=true",
                "filter=AMQPriority > 6");
    }

    static ModelNode address(String type, String name) {
        return Operations.createAddress("subsystem", "messaging-activemq", "server", "default", type, name);
    }

    static void add(ServerManagement management, String type, String name, String... attributes) {
        ModelNode add = Operations.createAddOperation(address(type, name));
        Stream.of(attributes)
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> add.get(pair[0]).set(pair[1]));
        management.call(add);
    }

    private static List<String> run(String scenario, String... received) throws Exception {
        ApplicationClient application = new ApplicationClient("/configured/run");
        String text = scenario + ":" + UUID.randomUUID();
        List<String> output = application.run(text);
        application.awaitReceived(text, received);
        return output;
    }

    @Test
    default void attemptsDelaysAndDeadLetterAddressAreInherited() throws Exception {
        run("retry", "attempt 1", "attempt 2", "attempt 3", "attempt 4", "dead from jms.queue.cfg.retry");
    }

    @Test
    default void addressSettingsApplyToSubscriptions() throws Exception {
        run("news", "attempt 1", "attempt 2", "dead from jms.topic.cfg.news");
    }

    @Test
    default void unlimitedAttemptsOutlastAnOutage() throws Exception {
        run("patient", "handled");
    }

    @Test
    default void beanOnExpiryQueueGetsExpiredMessages() throws Exception {
        run("brief", "expired from jms.queue.cfg.brief");
    }

    @Test
    default void fullAddressRefusesSends() throws Exception {
        assertThat(run("full")).containsExactly("refused when full");
    }

    @Test
    default void queueKeepsWhatItsSelectorMatches() throws Exception {
        assertThat(run("picky")).containsExactly("[urgent]");
    }

    @Test
    default void lastValueQueueKeepsTheNewestOfEachKey() throws Exception {
        assertThat(run("latest")).containsExactly("[a2, b1]");
    }

    @Test
    default void divertsCopyAndMoveMessages() throws Exception {
        assertThat(run("source")).containsExactly("source [routine]", "copy [routine]", "urgent [urgent]");
    }

    @Test
    default void destinationOfAMessageEqualsTheDeclaredObject() throws Exception {
        assertThat(run("unnamed")).containsExactly("[true, true, false]");
    }
}
