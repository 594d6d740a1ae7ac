package io.reprise.broker.it.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5MessageException;
import io.reprise.broker.it.fixture.Answer;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SubjectClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.wire.HiveClient;
import io.reprise.broker.it.wire.Listeners;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Tries a {@link Way} as the user {@code client}. A name is both a topic and the name of an endpoint or MQTT session. */
enum ProtocolWays {
    IN_SERVER {
        @Override
        String attempt(Way way, String name) {
            return Api.with("")
                    .atServerRoot()
                    .get("ways/try?way=" + way + "&name=" + Api.encoded(name) + "&password=" + Api.encoded(password()))
                    .text();
        }
    },
    AMQP {
        @Override
        String attempt(Way way, String name) throws Exception {
            return JmsWays.attempt(new JmsConnectionFactory(Listeners.uri("amqp")), password(), way, name);
        }
    },
    MQTT {
        @Override
        String attempt(Way way, String name) throws InterruptedException {
            try (HiveClient client = HiveClient.connect(name)) {
                if (way == Way.PUBLISH) {
                    client.publish(name, MqttQos.AT_LEAST_ONCE, Way.REACHED);
                    return Way.REACHED;
                }
                return receive(client, way, name);
            } catch (Mqtt5MessageException e) {
                return e.getMqttMessage().toString().contains("NOT_AUTHORIZED") ? Way.DENIED : e.toString();
            }
        }

        private String receive(HiveClient client, Way way, String name) throws InterruptedException {
            try {
                client.subscribe(name);
            } catch (Mqtt5MessageException refused) {
                assertThat(client.received().receiveNow()).isEmpty();
                throw refused;
            }
            if (way == Way.REPLAY_SUBSCRIPTION) {
                client.publish("$reprise/replay", MqttQos.AT_LEAST_ONCE, "replayFrom=beginning&replayId=once");
            }
            return way == Way.SUBSCRIBE ? Way.REACHED : client.nextPayload();
        }
    },
    HTTP {
        @Override
        String attempt(Way way, String name) {
            return switch (way) {
                case PUBLISH -> result(client().post("rest/v1/default/TOPIC/" + name, Way.REACHED));
                case SEND_TO_QUEUE -> result(client().post("rest/v1/default/QUEUE/" + name, Way.REACHED));
                case CONSUME, DEAD_LETTERS -> consume("QUEUE/" + name);
                case RESUME_SUBSCRIPTION -> consume("TOPIC_ENDPOINT/" + name);
                case REPLAY_QUEUE -> replay("queues/" + name, "QUEUE/" + name);
                case REPLAY_SUBSCRIPTION -> replay("topicEndpoints/" + name, "TOPIC_ENDPOINT/" + name);
                case SUBSCRIBE -> stream(name);
                case SNAPSHOT -> message(client().get("rest/consume?subject=" + name), "content");
                case HISTORY -> message(client().get("rest/consume?history=1&subject=" + name), "content");
                case BROWSE -> throw new IllegalArgumentException("Browsing over HTTP needs a management role");
            };
        }

        private String replay(String endpoint, String destination) {
            Answer started = client().json("PUT", "SEMP/v2/action/msgVpns/default/" + endpoint + "/startReplay", "{}");
            if (started.status() != 200) {
                return result(started);
            }
            String consumed = consume(destination);
            return consumed.equals(Way.DENIED) ? "started although consuming is denied" : consumed;
        }

        private String consume(String destination) {
            String consumers = "rest/v1/default/" + destination + "/consumers";
            Answer created = client().json("POST", consumers, "{}");
            if (created.status() != 201) {
                return result(created);
            }
            String consumer = consumers + "/" + created.json().getString("consumerId");
            Answer received = client().json("POST", consumer + "/messages", "{'wait':'PT60S'}");
            client().delete(consumer);
            return message(received, "body");
        }

        private String stream(String name) {
            try {
                new SubjectClient(SharedBroker.httpUri(), "client", password())
                        .stream(name).close();
                return Way.REACHED;
            } catch (IllegalStateException e) {
                return String.valueOf(e.getMessage()).endsWith("403") ? Way.DENIED : e.toString();
            }
        }

        private String message(Answer answer, String field) {
            return answer.status() == 200
                    ? answer.json().getJsonArray("messages").getJsonObject(0).getString(field)
                    : result(answer);
        }

        private String result(Answer answer) {
            return switch (answer.status()) {
                case 200 -> Way.REACHED;
                case 403 -> Way.DENIED;
                default -> answer.text();
            };
        }
    };

    /** Returns {@link Way#REACHED}, {@link Way#DENIED} or a description of something unexpected. */
    abstract String attempt(Way way, String name) throws Exception;

    private static Api client() {
        return Api.as("client");
    }

    private static String password() {
        return SuiteUsers.password("client");
    }
}
