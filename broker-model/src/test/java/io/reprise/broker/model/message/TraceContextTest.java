package io.reprise.broker.model.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceContextTest {
    private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "00-abc-def-01",
                PARENT + "-more",
                PARENT + "," + PARENT,
                PARENT + "\r\nX-Other: 1",
                "ff-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
                "00-0AF7651916CD43DD8448EB211C80319C-b7ad6b7169203331-01",
                "00-00000000000000000000000000000000-b7ad6b7169203331-01",
                "00-0af7651916cd43dd8448eb211c80319c-0000000000000000-01"
            })
    void invalidParentIsNoContext(String parent) {
        assertThat(TraceContext.parse(parent, "a=1")).isEmpty();
    }

    @Test
    void laterVersionMayHaveMoreFields() {
        String later = "01" + PARENT.substring(2) + "-more";

        assertThat(TraceContext.parse(" " + later, null)).contains(new TraceContext(later, ""));
    }

    @Test
    void longStateLosesWholeEntriesAndUnprintableStateIsDropped() {
        String kept = "a=" + "x".repeat(250) + ",b=" + "y".repeat(250);

        assertThat(TraceContext.parse(PARENT, kept + ",c=0123456789")).contains(new TraceContext(PARENT, kept));
        assertThat(TraceContext.parse(PARENT, "a=1\nb=2")).contains(new TraceContext(PARENT, ""));
    }

    @Test
    void appliedContextReplacesTheOldStateAndPrecedesTheEvents() {
        Message event = Message.to(TopicName.of("t"))
                .property("cloudEvents_traceparent", PARENT)
                .property("tracestate", "old=1")
                .build();
        TraceContext next = new TraceContext(PARENT.replace("b7ad", "1111"), "");

        assertThat(TraceContext.of(event)).contains(new TraceContext(PARENT, ""));
        assertThat(TraceContext.of(next.applyTo(event))).contains(next);
        assertThat(event.properties()).isEqualTo(Map.of("cloudEvents_traceparent", PARENT, "tracestate", "old=1"));
    }
}
