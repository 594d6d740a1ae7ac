package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Response;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.UpgradeSpi;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Proves an installation: sends a persistent message through a queue of its own, which it then deletes. */
record RoundTrip(BrokerHttp http, String vpn) {
    private static final int READY_SECONDS = 90;

    void run() throws InterruptedException {
        awaitReady();
        Semp semp = new Semp(http, vpn);
        if (semp.list("/replayLogs").isEmpty()) {
            useQueue(semp);
        } else {
            useOwnVpn();
        }
    }

    /** Whether the broker reports that another server owns one of its VPNs. False if it cannot be asked. */
    boolean standsBy() {
        try {
            return new Semp(http, vpn)
                    .listGlobal("/alarms", "active==true").stream()
                            .anyMatch(alarm -> Fields.text(alarm, "alarmName").equals(AlarmCode.VPN_STANDS_BY.slug()));
        } catch (CommandFailure unavailable) {
            return false;
        }
    }

    /** A replay log would keep the message, and its export could not be published once the queue is gone. */
    private void useOwnVpn() {
        Semp own =
                new Semp(http, "install-check-" + UUID.randomUUID().toString().substring(0, 8));
        http.send("POST", "/SEMP/v2/config/msgVpns", Map.of("msgVpnName", own.vpn()));
        try {
            useQueue(own);
        } finally {
            own.delete("");
        }
    }

    private void useQueue(Semp semp) {
        String queue = "reprise-install-check-" + UUID.randomUUID();
        semp.create("/queues", Map.of("queueName", queue));
        try {
            sendAndReceive("/rest/v1/" + BrokerHttp.encode(semp.vpn()) + "/QUEUE/" + queue, queue);
        } finally {
            semp.delete(Semp.queue(queue));
        }
    }

    private void sendAndReceive(String queue, String text) {
        http.send("POST", queue, Map.of("Content-Type", "text/plain"), text.getBytes(UTF_8))
                .json();
        String consumer = queue + "/consumers/"
                + BrokerHttp.encode(Fields.text(http.send("POST", queue + "/consumers", Map.of()), "consumerId"));
        List<JsonObject> received =
                Fields.rows(http.send("POST", consumer + "/messages", Map.of("wait", "PT20S")), "messages");
        if (received.size() != 1 || !Fields.text(received.get(0), "body").equals(text)) {
            throw ExitCode.FAILED.failure("The broker stored a message, but did not deliver it.");
        }
        http.send("POST", consumer + "/settlements", Map.of("accept", List.of(Fields.text(received.get(0), "token"))));
        http.delete(consumer);
    }

    void awaitReady() throws InterruptedException {
        for (int polls = 0; ; polls++) {
            Response health = http.send("GET", "/health/ready/" + BrokerHttp.encode(vpn), Map.of(), null);
            if (health.status() == 200) {
                return;
            }
            if (health.status() == 401
                    || health.status() == 403
                    || health.body().contains(UpgradeSpi.WAITING)
                    || polls == READY_SECONDS * 4) {
                JsonObject report = Fields.parse(health.body())
                        .filter(body -> body.containsKey("checks"))
                        .orElseThrow(health::failure);
                throw ExitCode.UNAVAILABLE.failure("The broker is deployed, but not ready: "
                        + Fields.rows(report, "checks").stream()
                                .filter(check -> !Fields.text(check, "status").equals("UP"))
                                .map(check -> Fields.text(Fields.child(check, "data"), "detail"))
                                .collect(Collectors.joining("; ")));
            }
            Thread.sleep(250);
        }
    }
}
