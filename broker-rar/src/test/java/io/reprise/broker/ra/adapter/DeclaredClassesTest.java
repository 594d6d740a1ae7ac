package io.reprise.broker.ra.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** IronJacamar 3.0.20 refuses to deploy an adapter whose JavaBeans are final. */
class DeclaredClassesTest {
    private static final Pattern JAVA_BEAN =
            Pattern.compile("<(?:resourceadapter|managedconnectionfactory|activationspec|adminobject)-class>([^<]+)");

    static List<String> javaBeans() throws IOException {
        return JAVA_BEAN
                .matcher(Files.readString(Path.of("src/main/rar/META-INF/ra.xml")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("javaBeans")
    void aJavaBeanOfTheDescriptorIsNotFinal(Class<?> type) {
        assertThat(Modifier.isFinal(type.getModifiers()))
                .as("%s is final", type)
                .isFalse();
    }
}
