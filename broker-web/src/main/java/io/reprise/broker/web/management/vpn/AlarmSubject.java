package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.web.semp.SempCall;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The object that an alarm concerns, for a link to it.
 *
 * @param type the singular of its collection in the monitor API
 */
record AlarmSubject(String type, String name) {
    private static final String VPN = "msgVpn";

    /** Subjects of these types are labels, such as {@code queue 'orders'}. A REST consumer is shown with its delivery point. */
    private static final Map<String, Pattern> LABELS = Map.of(
            "queue", Pattern.compile("queue '(.*)'", Pattern.DOTALL),
            "topicEndpoint", Pattern.compile("topic endpoint '(.*)'", Pattern.DOTALL),
            "restDeliveryPoint", Pattern.compile("REST consumer '.*?' of REST delivery point '(.*)'", Pattern.DOTALL));

    static AlarmSubject of(AlarmView alarm) {
        for (Map.Entry<String, Pattern> label : LABELS.entrySet()) {
            Matcher match = label.getValue().matcher(alarm.subject());
            if (match.matches()) {
                return new AlarmSubject(label.getKey(), match.group(1));
            }
        }
        return switch (alarm.code().of()) {
            case "replay log" -> new AlarmSubject("replayLog", alarm.subject());
            case "activation", "listener", "node" ->
                new AlarmSubject(alarm.code().of(), alarm.subject());
            default -> new AlarmSubject(VPN, alarm.vpnName());
        };
    }

    /** Links to the object, or to its collection if the alarm does not give the name under which it is listed. */
    String link(SempCall call, String vpn) {
        return switch (type) {
            case VPN -> call.link("monitor", "msgVpns", vpn);
            case "node" -> call.link("monitor", "nodes");
            case "activation", "listener" -> call.link("monitor", "msgVpns", vpn, type + "s");
            default -> call.link("monitor", "msgVpns", vpn, type + "s", name);
        };
    }
}
