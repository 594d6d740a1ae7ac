package io.reprise.broker.engine.deliver.order;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps a replay's copies in the order of consumption [LOG.md L45]. A copy that becomes free is hidden from sessions, and the first
 * hidden one is revealed when a session finds nothing else. Unless the replay is serial, it then joins the {@link RevealedCopies}. Guarded by the
 * {@code DispatchMonitor}.
 */
public final class HiddenCopies {

    private static final long UNKNOWN = 0;

    private final FreeMessages free;

    /** The order of each copy on the endpoint, by id. */
    private final Map<Long, Long> orders = new HashMap<>(0);

    /** The ids of the hidden copies whose order is known, by order. */
    private final TreeMap<Long, Long> hidden = new TreeMap<>();

    private final RevealedCopies visible = new RevealedCopies();

    /** A copy up to this order is not hidden again when it returns, because later ones may be visible. */
    private long visibleOrder;

    private boolean serial;

    /** In a serial replay, the one copy that is revealed and not taken. */
    private long revealed = FreeMessages.NONE;

    HiddenCopies(FreeMessages free) {
        this.free = free;
    }

    /** Announces a copy before it is added. It stays hidden at least until {@link #setOrder}. */
    public void expect(long msgId, boolean inSerialReplay) {
        orders.put(msgId, UNKNOWN);
        serial = inSerialReplay;
    }

    /** Returns false if there is no such copy, or it has its order already. */
    public boolean setOrder(long msgId, long order) {
        boolean isNew = orders.replace(msgId, UNKNOWN, order);
        if (isNew && free.isHidden(msgId)) {
            hidden.put(order, msgId);
        }
        return isNew;
    }

    public boolean isUsed() {
        return !orders.isEmpty();
    }

    public int size() {
        return hidden.size();
    }

    /** Returns whether a message that becomes free must be hidden. */
    boolean hide(long msgId) {
        Long order = isUsed() ? orders.get(msgId) : null;
        if (order != null && order != UNKNOWN) {
            if (order <= visibleOrder) {
                return false;
            }
            hidden.put(order, msgId);
            if (revealed != FreeMessages.NONE && order < orders.getOrDefault(revealed, UNKNOWN)) {
                long overtaken = revealed;
                free.take(overtaken);
                free.putBack(overtaken);
            }
        }
        return order != null;
    }

    /** Returns a message's rank among those that wait for its group or key: its order if it is a copy, and else the usual one. */
    long rank(long msgId, long usual) {
        long order = isUsed() ? orders.getOrDefault(msgId, UNKNOWN) : UNKNOWN;
        return order == UNKNOWN ? usual : order;
    }

    RevealedCopies visible() {
        return visible;
    }

    void becameVisible(int lane, long msgId) {
        long order = isUsed() && !serial ? orders.getOrDefault(msgId, UNKNOWN) : UNKNOWN;
        if (order != UNKNOWN) {
            RevealedCopies.Copy copy = new RevealedCopies.Copy(lane, order, msgId);
            visible.add(copy);
            visibleOrder = Math.max(visibleOrder, order);
            free.router().selectors().all().forEach(scan -> scan.offer(copy));
        }
    }

    void takenFrom(int lane, long msgId) {
        if (!visible.isEmpty()) {
            visible.remove(new RevealedCopies.Copy(lane, orders.getOrDefault(msgId, UNKNOWN), msgId));
        }
        taken(msgId);
    }

    void taken(long msgId) {
        if (isUsed()) {
            hidden.remove(orders.getOrDefault(msgId, UNKNOWN));
            revealed = revealed == msgId ? FreeMessages.NONE : revealed;
        }
    }

    void forget(long msgId) {
        if (isUsed()) {
            orders.remove(msgId);
        }
    }

    /** Returns the copy that a serial replay offers next, or {@link FreeMessages#NONE}. */
    public long first() {
        return canReveal() ? hidden.firstEntry().getValue() : revealed;
    }

    public Stream<Long> ids() {
        return hidden.values().stream();
    }

    public boolean canReveal() {
        return revealed == FreeMessages.NONE && !hidden.isEmpty();
    }

    public void revealFirst() {
        long msgId = hidden.pollFirstEntry().getValue();
        revealed = serial ? msgId : FreeMessages.NONE;
        free.reveal(msgId);
    }

    /** Leaves the copies to the usual order. Returns the ids of all, whatever their state, in ascending order. */
    public List<Long> revealAll() {
        List<Long> all = orders.keySet().stream().sorted().toList();
        all.stream().filter(free::isHidden).forEach(free::reveal);
        orders.clear();
        hidden.clear();
        visible.clear();
        return all;
    }
}
