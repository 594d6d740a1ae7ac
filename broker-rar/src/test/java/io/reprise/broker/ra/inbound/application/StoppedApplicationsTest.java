package io.reprise.broker.ra.inbound.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.ra.inbound.application.StoppedApplications.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedApplicationsTest {
    private final Alarms alarms = new Alarms();

    private static Entry entry(String name, String beansVpn) {
        return new Entry(
                name,
                "7",
                new ApplicationServer.Hold("hr", 3),
                List.of(
                        new DeployedApplication.Bean(
                                "Hires",
                                beansVpn,
                                EndpointKind.TOPIC_ENDPOINT,
                                "büro 1",
                                List.of("java:/a", "java:/b"),
                                false),
                        new DeployedApplication.Bean(
                                "Prices", beansVpn, EndpointKind.TOPIC_ENDPOINT, "", List.of(), true)));
    }

    private static StoppedApplications open(Path folder, Alarms alarms) {
        StoppedApplications list = new StoppedApplications(folder.resolve("list"), alarms, InstantSource.system());
        list.load();
        return list;
    }

    @Test
    void aRestartRaisesTheAlarmsAgainWithoutAnotherTeamsName(@TempDir Path folder) {
        StoppedApplications before = open(folder, new Alarms());
        Stream.of(entry("hr.war", "hr"), entry("shop.war", "shop"), entry("started.war", "hr"))
                .forEach(entry -> before.put(entry, ""));
        before.remove(entry("started.war", "hr"));

        assertThat(open(folder, alarms).byName()).isEqualTo(before.byName());
        assertThat(alarms.list("hr"))
                .extracting(AlarmView::subject)
                .containsExactlyInAnyOrder("hr.war", "application 7");
    }

    @Test
    void anUnreadableListRaisesAnAlarm(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("list"), new byte[] {1, 9});

        assertThat(open(folder, alarms).byName()).isEmpty();
        assertThat(alarms.list()).singleElement().asString().contains("unreadable");
    }
}
