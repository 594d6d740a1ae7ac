package io.reprise.broker.engine.room;

import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.room.VpnUsage.Holder;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** Tells an operator what takes the room, and how to free it, in the same words for refusals and alarms. Thread-safe. */
public record Remedies(VpnUsage usage, EndpointDirectory directory, LongFunction<ConsumerProgress> progress) {

    /** Returns a clause that names the endpoint that takes most of the VPN's quota; empty if all are empty. */
    public String forQuota() {
        return usage.largestInQuota().map(holder -> "; " + advise(holder)).orElse("");
    }

    /** Returns a clause that names the endpoint whose dead letters take most of a queue; empty if there are none. */
    public String nameLargestSourceOf(EndpointConfig queue) {
        return usage.largestSourceOf(queue.id())
                .map(holder -> "; " + name(holder))
                .orElse("");
    }

    /** Returns a clause for a refusal by the heap's limit. Any client can read it, so it says nothing of other VPNs. */
    String forHeap() {
        return usage.recentlyLargestOnHeap()
                .map(holder -> "; in this VPN, " + advise(holder) + ", or " + moreHeap())
                .orElse("; " + moreHeap());
    }

    /** Returns a sentence for the alarm {@code heap-filling}; empty if this VPN has no large holder. It says nothing of other VPNs. */
    public Optional<String> forHeapAlarm() {
        return usage.largestOnHeap()
                .filter(holder -> usage.memory().isLarge(holder.bytes()))
                .map(holder -> "In this VPN, " + advise(holder) + ". ");
    }

    /** Returns a sentence that names the VPN that takes more heap than this one; empty if there is none. */
    public String nameLargerVpn() {
        return usage.largerVpn().map(vpn -> name(vpn) + ". ").orElse("");
    }

    String forHeldExpired(EndpointConfig expiryQueue) {
        return "the server has no heap for more dead letters; consume or delete those on " + expiryQueue.label()
                + ", or " + moreHeap();
    }

    private String moreHeap() {
        return usage.memory().isConfigured()
                ? "raise " + EngineKeys.BACKLOG_MEMORY.name()
                : "give the server more heap";
    }

    private static String name(Holder holder) {
        return holder.label() + " takes the most, " + holder.bytes() + " B";
    }

    private String advise(Holder holder) {
        List<String> steps = stepsFor(holder.id());
        return name(holder) + (steps.isEmpty() ? "" : "; to make room, " + String.join(", and ", steps));
    }

    private List<String> stepsFor(long holderId) {
        if (holderId == VpnState.SNAPSHOTS) {
            return List.of("delete snapshots, or wait until the delayed topic messages are due");
        }
        if (holderId == VpnUsage.VPN_KEYS) {
            return List.of("lower the VPN's maxDuplicateIds, which takes effect as new ids arrive");
        }
        List<String> steps = new ArrayList<>();
        ConsumerProgress consumers = progress.apply(holderId);
        addStep(steps, "consume or delete", usage.waiting(holderId, consumers).messages(), "waiting message", "");
        addStep(steps, "delete", consumers.heldMessages(), "held message", "");
        for (long queueId : usage.deadLetters().queueIds()) {
            EndpointConfig queue = directory.byId(queueId);
            if (queue != null) {
                Footprint letters = usage.deadLetters().on(queueId, origin -> origin == holderId);
                addStep(steps, "delete", letters.messages(), "dead letter", " on " + queue.label());
            }
        }
        return steps;
    }

    private static void addStep(List<String> steps, String verb, long count, String noun, String place) {
        if (count > 0) {
            steps.add(verb + " its " + count + " " + noun + (count == 1 ? "" : "s") + place);
        }
    }
}
