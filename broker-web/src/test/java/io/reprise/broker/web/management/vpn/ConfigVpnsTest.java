package io.reprise.broker.web.management.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigVpnsTest {
    private static final String VPNS = "SEMP/v2/config/msgVpns";
    private static final String VPN = "SEMP/v2/config/msgVpns/default";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void showsTheSettingsOfAVpn() {
        TestResponse answer = server.as("monitor").get(VPN);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.etag()).isEqualTo("\"" + server.vpn().vpn().version() + "\"");
        assertThat(answer.data().getString("msgVpnName")).isEqualTo("default");
        assertThat(answer.data().getInt("maxMsgSpoolUsage")).isZero();
        assertThat(answer.data().getBoolean("rejectMsgToSenderOnNoSubscriptionMatchEnabled"))
                .isFalse();
        assertThat(server.as("monitor").get(VPN, "If-None-Match", answer.etag()).status())
                .isEqualTo(304);
    }

    @Test
    void patchKeepsOmittedAttributes() {
        TestResponse first = server.as("admin").get(VPN);
        server.as("admin").json("PATCH", VPN, "{'maxMsgSpoolUsage':7}");

        TestResponse answer = server.as("admin")
                .json("PATCH", VPN, "{'msgVpnName':'default','rejectMsgToSenderOnNoSubscriptionMatchEnabled':true}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.header("ETag")).isEqualTo(first.etagAfter(2));
        assertThat(answer.data().getInt("maxMsgSpoolUsage")).isEqualTo(7);
        assertThat(settings().maxSpoolBytes()).isEqualTo(7_000_000);
        assertThat(settings().rejectsUnmatched()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'maxMsgSpoolUsage':-1}             | 11 INVALID_PARAMETER | maxMsgSpoolUsage = -1; allowed: 0–6000000 MB
            {'colour':'red'}                    | 11 INVALID_PARAMETER | colour = 'red'
            {'msgVpnName':'else'}               | 11 INVALID_PARAMETER | msgVpnName: 'else'; allowed: 'default'
            {'maxMsgSpoolUsage':1               | 27 PARSE_ERROR       | the request's body
            """)
    void invalidBodyGetsASpecificErrorAndChangesNothing(String body, String error, String text) {
        TestResponse answer = server.as("admin").json("PATCH", VPN, body);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo(error);
        assertThat(answer.sempDescription()).contains(text);
        assertThat(settings()).isEqualTo(VpnSettings.OPEN);
    }

    @Test
    void patchWithStaleIfMatchFailsWith412() {
        TestResponse first = server.as("admin").get(VPN);
        server.as("admin").json("PATCH", VPN, "{'maxMsgSpoolUsage':7}", "If-Match", first.etag());

        TestResponse answer = server.as("admin").json("PATCH", VPN, "{'maxMsgSpoolUsage':8}", "If-Match", first.etag());

        assertThat(answer.status()).isEqualTo(412);
        assertThat(answer.sempDescription()).contains("VPN 'default'").contains("ETag " + first.etagAfter(1));
        assertThat(settings().maxSpoolBytes()).isEqualTo(7_000_000);
    }

    @Test
    void concurrentChangesToDifferentAttributesAreBothKept() {
        VpnSettings other = settings().with(VpnAttributes.REJECT_UNMATCHED, true);
        server.engine()
                .beforeNext(
                        AdministrationSpi.class, "changeVpn", () -> server.vpn().changeVpn(other, -1));

        server.as("admin").json("PATCH", VPN, "{'maxMsgSpoolUsage':7}");

        assertThat(settings().maxSpoolBytes()).isEqualTo(7_000_000);
        assertThat(settings().rejectsUnmatched()).isTrue();
    }

    @Test
    void onlyAnAdministratorChangesAVpn() {
        assertThat(server.as("operator")
                        .json("PATCH", VPN, "{'maxMsgSpoolUsage':7}")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void aVpnIsOpenOnlyAfterARequestHasSaidSo() {
        assertThat(isClosedAfter("POST", VPNS, "{'msgVpnName':'posted'}")).isTrue();
        assertThat(isClosedAfter("PUT", VPNS + "/put", "{}")).isTrue();
        assertThat(isClosedAfter("PUT", VPNS + "/put", "{'maxMsgSpoolUsage':7}"))
                .isTrue();
        assertThat(isClosedAfter("POST", VPNS, "{'msgVpnName':'open','closed':false}"))
                .isFalse();
        assertThat(isClosedAfter("PUT", VPN, "{}")).isFalse();
    }

    private boolean isClosedAfter(String method, String path, String body) {
        return server.as("admin").json(method, path, body).data().getBoolean("closed");
    }

    @Test
    void createsAVpnWithItsSettings() {
        TestResponse answer = server.as("admin").json("POST", VPNS, "{'msgVpnName':'orders eu','maxMsgSpoolUsage':7}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.etag())
                .isEqualTo(
                        "\"" + server.broker().administration("orders eu").vpn().version() + "\"");
        assertThat(answer.data().getString("msgVpnName")).isEqualTo("orders eu");
        assertThat(answer.data().getInt("maxMsgSpoolUsage")).isEqualTo(7);
        assertThat(answer.json().getJsonObject("links").getString("uri")).endsWith("/config/msgVpns/orders%20eu");
        assertThat(server.as("monitor").get(VPNS).column("msgVpnName"))
                .containsExactly("default", "orders eu", "other");
        assertThat(server.as("monitor").get("SEMP/v2/monitor/msgVpns").column("msgVpnName"))
                .contains("orders eu");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'maxMsgSpoolUsage':7}              | 400 | 228 MISSING_PARAMETER | msgVpnName is missing
            {'msgVpnName':7}                    | 400 | 11 INVALID_PARAMETER | msgVpnName: 7; allowed: text
            {'msgVpnName':'a/b'}                | 400 | 11 INVALID_PARAMETER | VPN name 'a/b'
            {'msgVpnName':'x','colour':'red'}   | 400 | 11 INVALID_PARAMETER | colour = 'red'
            {'msgVpnName':'other'}              | 400 | 10 ALREADY_EXISTS    | VPN 'other' already exists
            """)
    void rejectsAnInvalidOrDuplicateVpn(String body, int status, String error, String text) {
        TestResponse answer = server.as("admin").json("POST", VPNS, body);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.sempError()).isEqualTo(error);
        assertThat(answer.sempDescription()).contains(text);
        assertThat(server.as("monitor").get(VPNS).column("msgVpnName")).containsExactly("default", "other");
    }

    @Test
    void putReplacesAllSettingsOrCreates() {
        server.as("admin").json("PATCH", VPN, "{'maxMsgSpoolUsage':7}");

        TestResponse replaced =
                server.as("admin").json("PUT", VPN, "{'rejectMsgToSenderOnNoSubscriptionMatchEnabled':true}");
        TestResponse created = server.as("admin").json("PUT", VPNS + "/new", "{'maxMsgSpoolUsage':3}");
        TestResponse refused = server.as("admin").json("PUT", VPNS + "/newer", "{}", "If-Match", "\"17\"");

        assertThat(replaced.status()).as(replaced.text()).isEqualTo(200);
        assertThat(settings().maxSpoolBytes()).isZero();
        assertThat(settings().rejectsUnmatched()).isTrue();
        assertThat(created.data().getInt("maxMsgSpoolUsage")).isEqualTo(3);
        assertThat(refused.status()).isEqualTo(412);
        assertThat(server.as("monitor").get(VPNS).column("msgVpnName")).containsExactly("default", "new", "other");
    }

    @Test
    void deleteRequiresAMatchingEtag() {
        TestResponse first = server.as("admin").get(VPNS + "/other");
        server.as("admin").json("PATCH", VPNS + "/other", "{'maxMsgSpoolUsage':7}");

        TestResponse stale = server.as("admin").json("DELETE", VPNS + "/other", "", "If-Match", first.etag());
        TestResponse deleted = server.as("admin").json("DELETE", VPNS + "/other", "", "If-Match", first.etagAfter(1));
        TestResponse again = server.as("admin").json("DELETE", VPNS + "/other", "");

        assertThat(stale.status()).isEqualTo(412);
        assertThat(deleted.status()).as(deleted.text()).isEqualTo(200);
        assertThat(again.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(server.as("monitor").get(VPNS).column("msgVpnName")).containsExactly("default");
    }

    @Test
    void doesNotDeleteAVpnWithQueues() {
        server.as("admin").json("POST", VPNS + "/other/queues", "{'queueName':'q'}");

        TestResponse answer = server.as("admin").json("DELETE", VPNS + "/other", "");

        assertThat(answer.sempError()).isEqualTo("89 NOT_ALLOWED");
        assertThat(answer.sempDescription()).contains("deletion of VPN 'other'");
    }

    @ParameterizedTest
    @CsvSource({"POST,''", "PUT,/other", "DELETE,/other"})
    void onlyAnAdministratorCreatesAndDeletesVpns(String method, String path) {
        assertThat(server.as("operator")
                        .json(method, VPNS + path, "{'msgVpnName':'other'}")
                        .status())
                .isEqualTo(403);
    }

    private VpnSettings settings() {
        return server.vpn().vpn().settings();
    }
}
