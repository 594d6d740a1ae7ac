package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

/** How the logins of a remote guest follow the security settings of a real server. */
interface LoginCases {
    @Test
    default void loginsReadTheSecuritySettingsOnlyAfterAChange() throws IOException {
        ModelNode logger = Operations.createAddress(
                "subsystem", "logging", "logger", "io.reprise.broker.ra.artemis.SecuritySettings");
        ModelNode debug = Operations.createAddOperation(logger);
        debug.get("level").set("DEBUG");
        ModelNode role = RemoteClient.add("security-setting", "jms.topic.changing", "role", "guest");
        role.get("send").set(true);
        try (ServerManagement management = ShippedServer.management()) {
            management.call(debug);
            management.call(RemoteClient.add("security-setting", "jms.topic.changing"));
            management.call(role);

            for (int login = 0; login < 5; login++) {
                logInAndPublish();
            }
            assertThat(reads()).isEqualTo(1);

            management.call(
                    Operations.createWriteAttributeOperation(Operations.getOperationAddress(role), "send", false));
            assertThatThrownBy(LoginCases::logInAndPublish)
                    .isInstanceOf(JMSSecurityRuntimeException.class)
                    .hasMessageContaining("the right 'send' on 'jms.topic.changing'");
            assertThat(reads()).isEqualTo(2);
        }
    }

    private static void logInAndPublish() {
        String url = "tcp://" + ShippedServer.HTTP_URI.getAuthority()
                + "?httpUpgradeEnabled=true&httpUpgradeEndpoint=reprise&useEpoll=false";
        try (var factory = new ActiveMQConnectionFactory(url);
                JMSContext context = factory.createContext(RemoteClient.GUEST.name(), RemoteClient.GUEST.password())) {
            context.createProducer().send(context.createTopic("jms.topic.changing"), "news");
        }
    }

    private static long reads() throws IOException {
        return Files.readAllLines(ShippedServer.HOME.resolve("standalone/log/server.log"), StandardCharsets.ISO_8859_1)
                .stream()
                .filter(line -> line.contains("Reading the security settings of Artemis"))
                .count();
    }
}
