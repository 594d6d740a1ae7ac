package io.reprise.broker.engine.cluster.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardedMethodsTest {
    @Test
    void everyParameterAndResultCanBeEncoded() {
        assertThat(ForwardedMethods.all()).isNotEmpty().allSatisfy(method -> {
            Stream.of(method.getGenericParameterTypes()).forEach(ValueCodec::ofType);
            if (method.getReturnType() != void.class && !ForwardedMethods.INTERFACES.contains(method.getReturnType())) {
                assertThat(ValueCodec.ofType(method.getGenericReturnType())).isNotNull();
            }
        });
    }

    @Test
    void everyForwardedMethodDeclaresWhetherItMayBeRepeated() {
        assertThat(ForwardedMethods.all()).isNotEmpty().allMatch(method -> method.isAnnotationPresent(Forwarded.class));
    }

    @Test
    void methodIsDeclaredAsHandleExactlyIfItReturnsAForwardedInterface() {
        assertThat(ForwardedMethods.all())
                .allMatch(method -> ForwardedMethods.INTERFACES.contains(method.getReturnType())
                        == (method.getAnnotation(Forwarded.class).value() == Forwarded.Kind.HANDLE));
    }

    @Test
    void everyReplayMethodStartsWithItsCaller() {
        assertThat(Replay.class.getMethods()).allMatch(method -> method.getParameterTypes()[0] == Caller.class);
    }

    @Test
    void refusesAMethodOutsideTheList() {
        WireReader frame = new WireReader(
                new WireWriter(16).writeString("Object.getClass()").toByteArray());

        assertThatThrownBy(() -> CallChain.read(frame)).hasMessageContaining("does not support Object.getClass()");
    }
}
