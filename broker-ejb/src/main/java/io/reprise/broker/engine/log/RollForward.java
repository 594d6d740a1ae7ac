package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a replay from a restore point stores beside its range of commits [LOG.md L39].
 *
 * @param pointCommitNo the position of the point
 * @param beganCommitNo the first commit of this recovery. A replay that follows an unfinished one continues its recovery
 * @param savedMsgIds published ids that the backup contains, although the log has their acknowledgements after the point
 */
public record RollForward(long pointCommitNo, long beganCommitNo, List<Long> savedMsgIds) {
    void write(WireWriter out) {
        out.writeVarLong(pointCommitNo).writeVarLong(beganCommitNo).writeVarInt(savedMsgIds.size());
        savedMsgIds.forEach(out::writeVarLong);
    }

    static RollForward read(WireReader in) {
        return new RollForward(
                in.readVarLong(),
                in.readVarLong(),
                Stream.generate(in::readVarLong).limit(in.readCount()).toList());
    }
}
