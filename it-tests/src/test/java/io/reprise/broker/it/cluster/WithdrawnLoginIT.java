package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.it.wire.Listeners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users are connected in every way, to the VPN's owner and to another node, while the server's user files change. */
@Tag("system")
class WithdrawnLoginIT {
    private static final Path FOLDER = Path.of("target", "it", "withdrawn").toAbsolutePath();
    private static final ApplicationUser LEAVER = user("leaver", "reprise-admin");
    private static final ApplicationUser MOVER = user("mover", "reprise-admin", "reprise-monitor");
    private static final ApplicationUser STAYER = user("stayer", "reprise-admin");
    private static final List<ApplicationUser> USERS = List.of(LEAVER, MOVER, STAYER);

    private final List<ConnectedUser> connections = new ArrayList<>();

    private static ApplicationUser user(String name, String... roles) {
        return new ApplicationUser(name, LoginHolders.PASSWORD, List.of(roles));
    }

    @Test
    void removedUserIsOutAndARoleThatIsTakenStopsCounting() throws Exception {
        ServerSettings settings =
                SuiteServer.settings(FOLDER, TestSchema.create()).withProperties(Listeners.onFreePort("core"));
        for (ApplicationUser user : USERS) {
            settings = settings.withUser(user);
        }
        try (WildFlyCluster cluster = WildFlyCluster.create(settings, 2)) {
            connectEverybody(cluster);
            await().untilAsserted(() -> assertThat(connections)
                    .allSatisfy(each -> assertThat(each.ended()).as("%s", each).isEmpty()));

            for (ClusterNode node : cluster.nodes()) {
                // The stayer's new group does not matter to its connections.
                writeUsers(node, user("mover", "reprise-monitor"), user("stayer", "reprise-admin", "sales"));
            }

            await().untilAsserted(() -> assertThat(connections)
                    .allSatisfy(each -> assertThat(each.user() == STAYER ? each.ended() : each.working())
                            .as("%s", each)
                            .isEmpty()));
            connections.forEach(WithdrawnLoginIT::assertConsoleFollows);
        } finally {
            for (ConnectedUser each : connections) {
                each.close();
            }
        }
    }

    private void connectEverybody(WildFlyCluster cluster) throws Exception {
        cluster.start();
        for (String queue : List.of("leaver", "mover", "stayer", LoginHolders.QUEUE)) {
            cluster.node(0).client().createQueue(queue, Map.of("accessType", "non-exclusive"));
        }
        cluster.deploy(ShrinkWrap.create(WebArchive.class, "holders.war")
                .addClasses(LoginHolders.class, LeaverBean.class, MoverBean.class, StayerBean.class));
        for (ClusterNode node : cluster.nodes()) {
            for (ApplicationUser user : USERS) {
                connections.add(new ConnectedUser(node, user));
            }
        }
    }

    private static void assertConsoleFollows(ConnectedUser each) {
        assertThat(each.inConsole("GET", Api.QUEUES).status()).isEqualTo(each.user() == LEAVER ? 401 : 200);
        if (each.user() == MOVER) {
            assertThat(each.inConsole("DELETE", Api.QUEUES + "/mover").status()).isEqualTo(403);
            assertThat(each.inConsole("GET", "console/session").text()).contains("[\"reprise-monitor\"]");
        }
    }

    /** WildFly may read the files at any moment, so each is replaced in one step. */
    private static void writeUsers(ClusterNode node, ApplicationUser... others) throws IOException {
        List<ApplicationUser> users = new ArrayList<>(List.of(SuiteUsers.SUITE));
        users.addAll(List.of(others));
        Path folder = FOLDER.resolve(node.name()).resolve("configuration");
        replace(
                folder.resolve("application-roles.properties"),
                users.stream().map(ApplicationUser::rolesLine).toList());
        replace(
                folder.resolve("application-users.properties"),
                users.stream().map(ApplicationUser::userLine).toList());
        node.server()
                .management()
                .call(Operations.createOperation(
                        "load",
                        Operations.createAddress("subsystem", "elytron", "properties-realm", "ApplicationRealm")));
    }

    private static void replace(Path file, List<String> lines) throws IOException {
        Files.move(Files.write(file.resolveSibling("next.properties"), lines), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
