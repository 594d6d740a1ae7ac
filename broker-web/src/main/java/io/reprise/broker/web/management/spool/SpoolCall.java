package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.management.replay.ReplayLogCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.Problems;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.PathParam;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The path and headers of a request for a {@link Spool}. JAX-RS creates one per request. */
public class SpoolCall extends VpnCall {
    static final String COLLECTION = "msgVpns/{vpn}/{collection:queues|topicEndpoints|replayLogs}";

    @PathParam("collection")
    String collection = "";

    @PathParam("name")
    String name = "";

    @BeanParam
    private EndpointCall endpoint = new EndpointCall();

    @BeanParam
    private ReplayLogCall log = new ReplayLogCall();

    boolean isLog() {
        return collection.equals(ReplayLogCall.SEGMENT);
    }

    Spool<?> spool(RoutingSpi routing, Replay replay, BrokerSpi broker) {
        return isLog()
                ? new ReplayLogSpool(log, replay.logs(managementCaller()))
                : new EndpointSpool(endpoint, routing.endpoints(managementCaller()), broker);
    }

    <S> Spool.Stored<S> requireStored(Spool<S> spool) {
        return spool.find()
                .orElseThrow(() -> new BrokerException(ErrorCode.NOT_FOUND, description() + " does not exist"));
    }

    String kindText() {
        return isLog() ? "replay log" : endpoint.kind().text();
    }

    String description() {
        return isLog() ? log.description() : endpoint.description();
    }

    String nameAttribute() {
        return isLog() ? ReplayLogCall.NAME : endpoint.collection().nameAttribute();
    }

    Preconditions preconditions() {
        return preconditions(description());
    }

    /** Wraps a JSON body, which may repeat the names in the path. */
    JsonFields body(Map<String, @Nullable Object> json, Problems problems) {
        return JsonFields.ofConfig(json, problems).takeSame(VPN_NAME, vpn()).takeSame(nameAttribute(), name);
    }
}
