package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.semp.Columns;
import jakarta.ws.rs.PathParam;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The path and headers of a request for a replay log. JAX-RS creates one per request. */
public final class ReplayLogCall extends VpnCall {
    public static final String SEGMENT = "replayLogs";
    public static final String FILTERS = "topicFilterSubscriptions";
    public static final String NAME = "replayLogName";

    @PathParam("name")
    private String name = "";

    public String name() {
        return name;
    }

    public String description() {
        return "replay log '" + name + "' of VPN '" + vpn() + "'";
    }

    /** Returns the log, or throws NOT_FOUND. */
    ReplayLogView requireLog(ReplayLogAdministration administration) {
        return administration
                .replayLogView()
                .filter(view -> view.name().equals(name))
                .orElseThrow(() -> new BrokerException(ErrorCode.NOT_FOUND, description() + " does not exist"));
    }

    public Map<String, String> logLinks(List<String> collections, String api, String logName) {
        return links(collections, api, SEGMENT, logName);
    }

    /** Returns the columns of a log's configuration: names first, then settings. */
    public static Columns columns() {
        return Columns.none()
                .and(VpnCall.VPN_NAME, String.class)
                .and(NAME, String.class)
                .andTypesOf(ReplayLogSettings.DEFAULTS.toMap());
    }

    public Map<String, Object> attributes(ReplayLogView view) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put(VpnCall.VPN_NAME, vpn());
        result.put(NAME, view.name());
        result.putAll(view.settings().toMap());
        return result;
    }

    String logLink(String api, String logName, String... segments) {
        return link(
                api,
                Stream.concat(Stream.of(SEGMENT, logName), Stream.of(segments)).toArray(String[]::new));
    }
}
