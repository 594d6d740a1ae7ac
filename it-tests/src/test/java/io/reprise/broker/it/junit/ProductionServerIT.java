package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.SharedBroker;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

/** The shared server was started without the JVM option of test mode, like one in production. */
class ProductionServerIT extends ManagementSuite {

    @Test
    void administratorCannotSwitchTestModeOn() {
        ServerManagement server = SharedBroker.management();
        ModelNode property = Operations.createAddress("system-property", "reprise.testMode");
        ModelNode add = Operations.createAddOperation(property);
        add.get("value").set("true");
        server.call(add);
        try {
            SharedBroker.redeploy();

            assertThatThrownBy(() -> server.deploy(ServerEnvironment.agent())).hasMessageContaining("not in test mode");

            assertThat(server.isDeployed(DriverCall.AGENT + ".war")).isFalse();
        } finally {
            server.call(Operations.createRemoveOperation(property));
        }
    }
}
