package io.reprise.broker.it.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5MessageException;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SubjectClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.wire.HiveClient;
import io.reprise.broker.it.wire.Listeners;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/**
 * Attempts an {@link AccessOperation} as the user {@code client}. A name is both a topic and the name of an endpoint or
 * MQTT session.
 */
enum AccessProtocol {
    IN_SERVER {
        @Override
        String attempt(AccessOperation operation, String name) {
            return Api.withCredentials("")
                    .atServerRoot()
                    .get("ways/try?way=" + operation + "&name=" + Api.encoded(name) + "&password="
                            + Api.encoded(password()))
                    .text();
        }
    },
    AMQP {
        @Override
        String attempt(AccessOperation operation, String name) throws Exception {
            return JmsAccessProbe.attempt(new JmsConnectionFactory(Listeners.uri("amqp")), password(), operation, name);
        }
    },
    CORE {
        @Override
        String attempt(AccessOperation operation, String name) throws Exception {
            try (ActiveMQConnectionFactory factory = Listeners.core()) {
                return JmsAccessProbe.attempt(factory, password(), operation, name, ";");
            }
        }
    },
    MQTT {
        @Override
        String attempt(AccessOperation operation, String name) throws InterruptedException {
            try (HiveClient client = HiveClient.connect(name)) {
                if (operation == AccessOperation.PUBLISH) {
                    client.publish(name, MqttQos.AT_LEAST_ONCE, AccessOperation.REACHED);
                    return AccessOperation.REACHED;
                }
                return receive(client, operation, name);
            } catch (Mqtt5MessageException e) {
                return e.getMqttMessage().toString().contains("NOT_AUTHORIZED") ? AccessOperation.DENIED : e.toString();
            }
        }

        private String receive(HiveClient client, AccessOperation operation, String name) throws InterruptedException {
            try {
                client.subscribe(name);
            } catch (Mqtt5MessageException refused) {
                assertThat(client.received().receiveNow()).isEmpty();
                throw refused;
            }
            if (operation == AccessOperation.REPLAY_SUBSCRIPTION) {
                client.publish("$reprise/replay", MqttQos.AT_LEAST_ONCE, "replayFrom=beginning&replayId=once");
            }
            return operation == AccessOperation.SUBSCRIBE ? AccessOperation.REACHED : client.nextPayload();
        }
    },
    HTTP {
        @Override
        String attempt(AccessOperation operation, String name) {
            return switch (operation) {
                case PUBLISH -> result(client().post("rest/v1/default/TOPIC/" + name, AccessOperation.REACHED));
                case SEND_TO_QUEUE -> result(client().post("rest/v1/default/QUEUE/" + name, AccessOperation.REACHED));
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
            ApiResponse started =
                    client().json("PUT", "SEMP/v2/action/msgVpns/default/" + endpoint + "/startReplay", "{}");
            if (started.status() != 200) {
                return result(started);
            }
            String consumed = consume(destination);
            return consumed.equals(AccessOperation.DENIED) ? "started although consuming is denied" : consumed;
        }

        private String consume(String destination) {
            String consumers = "rest/v1/default/" + destination + "/consumers";
            ApiResponse created = client().json("POST", consumers, "{}");
            if (created.status() != 201) {
                return result(created);
            }
            String consumer = consumers + "/" + created.json().getString("consumerId");
            ApiResponse received = client().json("POST", consumer + "/messages", "{'wait':'PT60S'}");
            client().delete(consumer);
            return message(received, "body");
        }

        private String stream(String name) {
            try {
                new SubjectClient(SharedBroker.httpUri(), "client", password())
                        .stream(name).close();
                return AccessOperation.REACHED;
            } catch (IllegalStateException e) {
                return String.valueOf(e.getMessage()).endsWith("403") ? AccessOperation.DENIED : e.toString();
            }
        }

        private String message(ApiResponse response, String field) {
            return response.status() == 200
                    ? response.json().getJsonArray("messages").getJsonObject(0).getString(field)
                    : result(response);
        }

        private String result(ApiResponse response) {
            return switch (response.status()) {
                case 200 -> AccessOperation.REACHED;
                case 403 -> AccessOperation.DENIED;
                default -> response.text();
            };
        }
    };

    /** Returns {@link AccessOperation#REACHED}, {@link AccessOperation#DENIED} or a description of something unexpected. */
    abstract String attempt(AccessOperation operation, String name) throws Exception;

    private static Api client() {
        return Api.as("client");
    }

    private static String password() {
        return SuiteUsers.password("client");
    }
}
