package io.reprise.broker.ra.server;

import io.reprise.broker.model.publish.BranchId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import javax.transaction.xa.Xid;

/**
 * A record of Narayana's transaction log, with the XA branches that have yet to finish. It is decoded here, because Narayana's own decoding
 * runs a recovery scan, and waits for every database [WILDFLY.md 51].
 *
 * @param heuristic whether recovery has given up on one of the branches
 */
public record LoggedTransaction(String id, List<Participant> participants, boolean heuristic) {
    static final int XID_FORMAT = 131077;
    private static final int XID_DATA_BYTES = 128;
    private static final int XID_BYTES = 4 * Integer.BYTES + XID_DATA_BYTES;

    /** {@code RecoverableXAConnection.OBJECT_RECOVERY} */
    private static final int WITH_NAMES = 1;

    /** The heuristic values of {@code TwoPhaseOutcome}: rollback, commit, mixed and hazard. */
    private static final Set<Integer> HEURISTIC_OUTCOMES = Set.of(3, 4, 5, 6);

    /** The texts are empty for a resource that the server has not named. */
    public record Participant(BranchId xid, String product, String productVersion, String jndiName) {}

    /** Returns the id of the record of a branch that WildFly began. Its five numbers begin the global transaction id. */
    public static String idOf(Xid xid) {
        ByteBuffer id = ByteBuffer.wrap(xid.getGlobalTransactionId());
        return LongStream.of(id.getLong(), id.getLong(), id.getInt(), id.getInt(), id.getInt())
                .mapToObj(part -> Long.toString(part, 16))
                .collect(Collectors.joining(":"));
    }

    /** Returns the JNDI names of the resources besides the broker. */
    public List<String> foreignNames() {
        return participants.stream()
                .filter(each -> !each.product().startsWith(NamedResource.PRODUCT))
                .map(each -> each.jndiName().isEmpty() ? "a resource without a JNDI name" : each.jndiName())
                .distinct()
                .toList();
    }

    /** Looks for the branches by their Xids, because the header and other kinds of participant differ between versions. All values are aligned. */
    static LoggedTransaction decode(String id, byte[] state) {
        ByteBuffer in = ByteBuffer.wrap(state);
        List<Participant> participants = new ArrayList<>();
        while (in.remaining() > XID_BYTES) {
            if (in.getInt() == XID_FORMAT && in.getInt(in.position() + 2 * Integer.BYTES) == XID_DATA_BYTES) {
                BranchId xid = readXid(in);
                participants.add(
                        in.getInt() == WITH_NAMES
                                ? new Participant(xid, readText(in), readText(in), readText(in))
                                : new Participant(xid, "", "", ""));
            }
        }
        return new LoggedTransaction(
                id, participants, HEURISTIC_OUTCOMES.contains(in.getInt(state.length - Integer.BYTES)));
    }

    private static BranchId readXid(ByteBuffer in) {
        byte[] global = new byte[Objects.checkIndex(in.getInt(), XID_DATA_BYTES)];
        byte[] qualifier = new byte[Objects.checkIndex(in.getInt(), XID_DATA_BYTES)];
        int end = in.getInt() + in.position();
        in.get(global).get(qualifier).position(end);
        return new BranchId(XID_FORMAT, global, qualifier);
    }

    /** The length counts a final zero, and is 0 for null. */
    private static String readText(ByteBuffer in) {
        int length = in.getInt();
        String text = new String(in.array(), in.position(), Math.max(0, length - 1), StandardCharsets.UTF_8);
        in.position(in.position() + length + Math.floorMod(-length, Integer.BYTES));
        return text;
    }
}
