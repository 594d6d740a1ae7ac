package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.memory.SharedRoom;
import io.reprise.broker.model.vpn.Broker;

/**
 * What a user with roles for single VPNs may read of an alarm's detail. A few alarms of a VPN describe something that all VPNs share, and so can
 * name other teams. This works on the text, because the alarm may come from a node of another release.
 */
final class TeamAlarmDetail {
    private static final String ASK = "Ask the server's administrator for the cause.";

    private TeamAlarmDetail() {}

    static String of(AlarmView alarm) {
        String detail = alarm.detail();
        return switch (alarm.code()) {
            case HEAP_FILLING -> ofHeap(detail);
            // The first VPN that meets a fault supplies the text for all.
            case DATABASE_AWAY -> ASK;
            // The server's own tasks are listed with those of the default VPN.
            case TASK_FAILING -> alarm.vpnName().equals(Broker.DEFAULT_VPN) ? ASK : detail;
            case ALIASES_UNRESTRICTED -> detail.replaceFirst("(?s)the realm of user '.*'", "a user's realm");
            default -> detail;
        };
    }

    /** Keeps only the advice for the alarm's own VPN. The server's total would give away what the others hold. */
    private static String ofHeap(String detail) {
        int from = detail.indexOf(SharedRoom.ALARM_OF_VPN);
        int to = detail.lastIndexOf(SharedRoom.ALARM_OF_SERVER);
        return "The server is short of heap for stored messages"
                + (detail.contains(SharedRoom.ALARM_REFUSING) ? ", " + SharedRoom.ALARM_REFUSING : "") + ". "
                + (0 <= from && from < to ? detail.substring(from, to) : "")
                + "The server's administrator can see what else takes it.";
    }
}
