package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static io.reprise.broker.model.testing.MqttPeer.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.state.SessionTable;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MqttSyntaxTest extends MqttFixture {
    /** Columns: the fault, the packet's first byte, its remaining bytes, and the MQTT 5 reason code. */
    private static final String INVALID = """
        second CONNECT             | 10 | 00044d515454 05 02 0000 00 0000 | 82
        packet type 0              | 00 |                                 | 81
        a server's packet          | 20 | 000000                          | 82
        AUTH                       | f0 |                                 | 82
        PINGREQ with flags         | c1 |                                 | 81
        PINGREQ with a body        | c0 | 00                              | 81
        PUBREL without its flag    | 60 | 0001                            | 81
        short PUBACK               | 40 | 00                              | 81
        QoS 3                      | 36 | 000161 0001 00                  | 81
        DUP at QoS 0               | 38 | 000161 00                       | 81
        packet id 0                | 32 | 000161 0000 00                  | 82
        empty topic                | 30 | 0000 00                         | 82
        wildcard in a topic        | 30 | 000123 00                       | 90
        NUL in a topic             | 30 | 00026100 00                     | 81
        surrogate in a topic       | 30 | 0003eda080 00                   | 81
        topic past the end         | 30 | 000961                          | 81
        SUBSCRIBE without a filter | 82 | 0001 00                         | 82
        reserved options           | 82 | 0001 00 000161 40               | 81
        subscription at QoS 3      | 82 | 0001 00 000161 03               | 82
        retain handling 3          | 82 | 0001 00 000161 30               | 82
        subscription identifier 0  | 82 | 0001 020b00 000161 00           | 82
        UNSUBSCRIBE of a#          | a2 | 0001 00 00026123                | 82
        alias 0                    | 30 | 000161 03230000                 | 94
        alias above the maximum    | 30 | 000161 03230041                 | 94
        unknown alias              | 30 | 0000 03230001                   | 82
        repeated property          | 30 | 000161 04 0100 0100             | 82
        misplaced property         | 30 | 000161 03210001                 | 81
        published identifier       | 30 | 000161 020b01                   | 82
        wildcard response topic    | 30 | 000161 04 08000123              | 82
        text that is not UTF-8     | 30 | 000161 020101 ff                | 99
        expiry after none          | e0 | 00 05 1100000001                | 82
        """;

    /** Columns: the fault, the CONNECT packet after the protocol name, and the expected response. */
    private static final String REFUSED = """
        unknown level               | 06 02 0000 000161                  | CONNACK 0001
        reserved flag               | 04 03 0000 000161                  | CLOSED
        will QoS without a will     | 04 0a 0000 000161                  | CLOSED
        password without a user     | 04 42 0000 000161 0000             | CLOSED
        missing user                | 04 82 0000 000161                  | CLOSED
        persistent without an id    | 04 00 0000 0000                    | CONNACK 0002
        anonymous                   | 04 02 0000 000161                  | CONNACK 0004
        wrong password              | 05 c2 0000 00 000161 000161 000161 | CONNACK 0086
        reserved flag in version 5  | 05 03 0000 00 000161               | CONNACK 0081
        Receive Maximum 0           | 05 02 0000 03210000 000161         | CONNACK 0082
        enhanced authentication     | 05 02 0000 0415000178 000161       | CONNACK 008c
        wildcard in the will topic  | 05 06 0000 00 000161 00 000123 0000 | CONNACK 0090
        """;

    private static List<String[]> rows(String table) {
        return table.lines().map(line -> line.split("\\s*\\|\\s*")).toList();
    }

    @Test
    void anInvalidPacketClosesOnlyItsConnectionWithAReason() throws IOException {
        MqttPeer bystander = clean("bystander");
        bystander.subscribe("#", 0);

        for (String[] row : rows(INVALID)) {
            MqttPeer peer = clean("bad");
            peer.send(Integer.parseInt(row[1], 16), row[2]);
            assertThat(peer.receive(2)).as(row[0]).containsExactly("DISCONNECT " + row[3], "CLOSED");
        }

        bystander.publish("a", 0, "first");
        assertThat(bystander.receive()).hasToString("a q0 first");
    }

    @Test
    void refusesInvalidConnects() throws IOException {
        for (String[] row : rows(REFUSED)) {
            MqttPeer peer = open(row[1].startsWith("05") ? 5 : 4);
            peer.send(0x10, text("MQTT") + row[1]);
            assertThat(peer.receive(2)).as(row[0]).containsExactly(row[2], "CLOSED");
        }
        MqttPeer old = open(4);
        old.send(0x10, text("MQIsdp") + "03 02 0000 000161");
        assertThat(old.read()).hasToString("CONNACK 0001");
        MqttPeer http = open(4);
        http.sendRaw("474554");
        assertThat(http.read()).hasToString("CLOSED");
        assertThat(open(5).connect("x".repeat(257), "ann", "secret", CLEAN, "", ""))
                .hasToString("CONNACK 0085");
        assertThat(open(5).connect(SessionTable.BEAN_PAUSES, "ann", "secret", CLEAN, "", ""))
                .hasToString("CONNACK 0081");
    }

    @Test
    void refusesAnOversizePacketByItsHeader() throws IOException {
        MqttPeer peer = clean("a");

        peer.sendRaw("30 ffffff7f");

        assertThat(peer.read()).hasToString("DISCONNECT 95");
    }

    @Test
    void handlesPacketsThatFollowConnectAtOnce() throws IOException {
        MqttPeer peer = open(4);

        peer.sendRaw("101a" + text("MQTT") + "04 c2 0000" + text("a") + text("ann") + text("secret")
                + "3306 000174 0001 78 c000 e000");

        assertThat(peer.receive(4))
                .startsWith("CONNACK 0000")
                .contains("PUBACK", "PINGRESP")
                .endsWith("CLOSED");
        assertThat(engine.vpn().live().snapshot(TopicName.of("t"))).isPresent();
    }

    @Test
    void refusesFiltersThatItCannotServe() throws IOException {
        for (String malformed : List.of("", "a#", "#/a", "a+/b", "$share/g", "$share//a", "$share/+/a", "$share/g/")) {
            assertThat(clean("a").subscribe(malformed, 0)).as(malformed).hasToString("DISCONNECT 82");
        }
        assertThat(clean("a").subscribe("$share/g/a", 0x04)).hasToString("DISCONNECT 82");
        MqttPeer peer = clean("a");
        for (String unsupported : List.of("a/*", "a*/b", "a/>", ">", ">/#", "!a", "x".repeat(251))) {
            assertThat(peer.subscribe(unsupported, 0)).as(unsupported).hasToString("SUBACK 8f");
        }
        for (String literal : List.of("*a", "a/>/b", "a!", "a>")) {
            assertThat(peer.subscribe(literal, 0)).as(literal).hasToString("SUBACK 00");
        }
        assertThat(peer.subscribe("fifth", 0)).hasToString("SUBACK 97");
        assertThat(connect(4, "b", CLEAN, "").subscribe("a/*", 0)).hasToString("SUBACK 80");
    }

    @Test
    void filtersMatchAsTheStandardSays() {
        List<String> topics = List.of("a", "a/", "a/b", "a/b/c", "/", "/a", "a//c", "$SYS/a");
        Map<String, String> expected = Map.of(
                "#",
                "a a/ a/b a/b/c / /a a//c",
                "+/#",
                "a a/ a/b a/b/c / /a a//c",
                "a/#",
                "a a/ a/b a/b/c a//c",
                "/#",
                "/ /a",
                "+",
                "a",
                "+/+",
                "a/ a/b / /a",
                "a/+/c",
                "a/b/c a//c",
                "$SYS/#",
                "$SYS/a",
                "a//#",
                "a/ a//c");

        expected.forEach((filter, matching) -> assertThat(
                        topics.stream().filter(topic -> MqttFilter.parse(filter).matches(TopicName.of(topic))))
                .as(filter)
                .containsExactly(matching.split(" ")));
    }

    @Test
    void disconnectsASilentClient() throws IOException {
        MqttPeer peer = open(5);

        peer.send(0x10, text("MQTT") + "05 c2 0001 00" + text("a") + text("ann") + text("secret"));

        assertThat(peer.receive(2)).containsExactly("CONNACK 0000", "DISCONNECT 8d");
    }

    @Test
    void noChangedByteCausesAnInternalErrorOrAHang() throws IOException {
        Map<Integer, String> valid = Map.of(
                0x32,
                "0003612f62" + "0001" + "14" + "0101" + "08000172" + "09000163" + "230001" + "2600016b000176" + "78",
                0x82,
                "0001" + "020b01" + "0003612f23" + "0c");
        for (Map.Entry<Integer, String> packet : valid.entrySet()) {
            for (int at = 0; at < packet.getValue().length(); at += 2) {
                for (String value : List.of("00", "02", "ff")) {
                    String changed = new StringBuilder(packet.getValue())
                            .replace(at, at + 2, value)
                            .toString();
                    try (MqttPeer peer = clean("a")) {
                        peer.send(packet.getKey(), changed);
                        assertThat(peer.read().toString()).as(changed).matches("(PUBACK|SUBACK|DISCONNECT (?!80)).*");
                    }
                }
            }
        }
    }
}
