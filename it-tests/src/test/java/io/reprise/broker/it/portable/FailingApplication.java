package io.reprise.broker.it.portable;

import io.reprise.broker.it.portable.app.ConfiguredBean;
import io.reprise.broker.it.portable.app.EndlessBean;
import io.reprise.broker.it.portable.app.FailingServlet;
import io.reprise.broker.it.portable.app.OutageNamingBean;
import io.reprise.broker.it.portable.app.PickyBean;
import io.reprise.broker.it.portable.app.ThrowingDeadLetterBean;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer;
import java.util.Collections;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Drives beans that fail, which are deployed while this object is open. Each message has two attempts. */
final class FailingApplication implements AutoCloseable {
    private final ApplicationClient client = new ApplicationClient("/failing/run");

    static void configure(ServerManagement management) {
        ServerSettingsCases.add(management, "address-setting", "jms.queue.failing.#", "max-delivery-attempts=2");
    }

    FailingApplication() {
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(Archives.war(
                    "failing",
                    FailingServlet.class,
                    ConfiguredBean.class,
                    PickyBean.class,
                    OutageNamingBean.class,
                    ThrowingDeadLetterBean.class,
                    EndlessBean.class));
        }
    }

    /** Sends a good message behind the bad ones, to the bean {@code plain} or {@code naming}. */
    void sendBacklog(String bean) throws Exception {
        client.run(bean + ":");
    }

    /** Waits until the bean has failed each bad message twice, and has had the good one. */
    void awaitBacklog(String bean) {
        Stream<String> bad = IntStream.range(0, 2 * FailingServlet.BAD_MESSAGES).mapToObj(i -> "bad " + i / 2);
        client.awaitReceived(bean + ":", Stream.concat(bad, Stream.of("good")).toArray(String[]::new));
    }

    /** Causes a dead letter, for which the bean on the dead letter queue throws. It rejects the one named {@code rejected}. */
    void causeDeadLetter(String name) throws Exception {
        client.run("dead:" + name);
    }

    void awaitOfferedUntilHandled(String name) {
        Stream<String> thrown = Collections.nCopies(ThrowingDeadLetterBean.FAILURES, "thrown").stream();
        client.awaitReceived(
                "letter dead:" + name,
                Stream.concat(thrown, Stream.of("handled")).toArray(String[]::new));
    }

    void awaitOfferedOnce(String name) {
        client.awaitReceived("letter dead:" + name, "thrown");
    }

    /** Starts a delivery that only a kill ends. The commit of a later message stores whatever the broker records about it. */
    void beginEndlessDelivery() throws Exception {
        client.run("crash:");
        awaitEndlessDelivery("redelivered false, count 1");
        client.run("later:good");
    }

    void awaitEndlessDelivery(String description) {
        client.awaitReceived("crash:", description);
    }

    @Override
    public void close() {
        try (ServerManagement management = ShippedServer.management()) {
            management.undeploy("failing.war");
        }
    }
}
