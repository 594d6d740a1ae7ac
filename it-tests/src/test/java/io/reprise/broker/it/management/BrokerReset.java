package io.reprise.broker.it.management;

import static io.reprise.broker.it.management.Api.as;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Returns the shared broker to its initial configuration, without messages or snapshots. Counters are not reset. */
public final class BrokerReset {
    private static final String VPNS = "SEMP/v2/config/msgVpns";

    private BrokerReset() {}

    public static void run() {
        for (String vpn : ok(as("admin").get(VPNS + "?count=100")).column("msgVpnName")) {
            String path = Api.encoded(vpn);
            deleteMqttSessions(path);
            ok(as("admin")
                    .json(
                            "PUT",
                            VPNS + "/" + path + "/definitions?prune=true&pruneMessages=true&onConflict=replace",
                            "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'" + vpn + "'}]}"));
            act(path + "/queues/%23DEAD_MSG_QUEUE/deleteMsgs");
            deleteSnapshots(path);
            if (!vpn.equals("default")) {
                ok(as("admin").delete(VPNS + "/" + path));
            }
        }
    }

    /** A clean session may end by itself meanwhile. */
    private static void deleteMqttSessions(String vpn) {
        for (String id : ok(as("admin").get("SEMP/v2/monitor/msgVpns/" + vpn + "/mqttSessions?count=100"))
                .column("mqttSessionClientId")) {
            as("admin")
                    .json(
                            "PUT",
                            "SEMP/v2/action/msgVpns/" + vpn + "/mqttSessions/" + Api.encoded(id) + "/delete",
                            "{}");
        }
    }

    private static void deleteSnapshots(String vpn) {
        List<String> subjects;
        do {
            subjects = ok(as("admin").get("SEMP/v2/monitor/msgVpns/" + vpn + "/snapshots?count=100"))
                    .column("subject");
            subjects.forEach(subject -> act(vpn + "/snapshots/" + Api.encoded(subject) + "/delete"));
        } while (!subjects.isEmpty());
    }

    private static void act(String path) {
        ok(as("admin").json("PUT", "SEMP/v2/action/msgVpns/" + path, "{}"));
    }

    private static Answer ok(Answer answer) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer;
    }
}
