package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.state.EntryGenerator.Profile;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies random log entries (commits) to {@link VpnState} and to its reference model. They must be equal after each of the first
 * 500 entries, and then after every tenth.
 */
class VpnStateModelTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    @Tag("slow")
    void matchesTheModelWithSmallEntries(long seed) {
        compare(Profile.SMALL, seed, 1_500);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @Tag("slow")
    void matchesTheModelWithIdsFarApart(long seed) {
        compare(Profile.FAR_APART, seed, 1_500);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void matchesTheModelWithFullBacklogBitmaps(long seed) {
        compare(Profile.DENSE, seed, 300);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void matchesTheModelWithEntriesWithoutMessages(long seed) {
        compare(Profile.IDLE, seed, 3_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void matchesTheModelWithAReplayLog(long seed) {
        compare(Profile.LOGGED, seed, 1_500);
    }

    private static void compare(Profile profile, long seed, int entries) {
        ReferenceVpnState model = new ReferenceVpnState();
        VpnState state = new VpnState();
        EntryGenerator generator = new EntryGenerator(new Random(seed), profile, model);
        for (int commitNo = 1; commitNo <= entries; commitNo++) {
            EntryHead head = generator.next();
            model.apply(commitNo, head, 100);
            state.apply(commitNo, EntryCodec.decode(EntryCodec.encode(head)), 100);
            if (commitNo > 500 && commitNo % 10 != 0) {
                continue; // The model recomputes everything, which is slow for a large state.
            }
            try {
                StateAssertions.assertSame(model, state);
            } catch (AssertionError e) {
                throw new AssertionError(
                        "profile " + profile.name() + ", seed " + seed + ", after entry " + commitNo + ": " + head, e);
            }
        }
    }
}
