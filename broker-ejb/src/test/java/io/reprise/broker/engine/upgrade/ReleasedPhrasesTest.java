package io.reprise.broker.engine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.memory.SharedRoom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other nodes recognise these texts by their wording, so they are formats. The texts here are those of release 1.5.0. */
class ReleasedPhrasesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "it takes 5800 B of heap, and the server's stored messages have used up reprise.engine.backlogMemory=100000 B",
                "it holds 900000 B with its dead letters, and the rest of the VPN's maxMsgSpoolUsage=1000000 B is kept for endpoints that hold little (spoolReservePercent=10)"
            })
    void aReleasedRefusalForRoomIsRecognised(String text) {
        assertThat(SharedRoom.refused(ErrorCode.VPN_QUOTA_EXCEEDED, text)).isTrue();
    }

    /** A shorter phrase would pass the test above, but a released node would not find its own in it. */
    @Test
    void refusalsHaveThePhrasesThatReleasedNodesLookFor() {
        assertThat(SharedRoom.HEAP_USED_UP)
                .isEqualTo("the server's stored messages have used up reprise.engine.backlogMemory");
        assertThat(SharedRoom.RESERVED).isEqualTo("is kept for endpoints that hold little");
    }

    @Test
    void aReleasedAlarmAboutTheHeapHasTheKnownParts() {
        String released =
                "Stored messages take 107300 of 100000 B of heap, so sends to large holders are refused. VPN 'shop' takes the most, 101500 B. "
                        + "In this VPN, queue 'hires' takes the most, 5800 B; to make room, consume or delete its 200 waiting messages. "
                        + "Twice as many messages need at least -Xmx131m";

        assertThat(released)
                .containsSubsequence(
                        SharedRoom.ALARM_REFUSING,
                        "VPN 'shop'",
                        SharedRoom.ALARM_OF_VPN + "queue 'hires'",
                        "messages. " + SharedRoom.ALARM_OF_SERVER);
    }
}
