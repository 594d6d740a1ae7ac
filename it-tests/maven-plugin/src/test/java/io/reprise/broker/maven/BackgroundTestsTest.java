package io.reprise.broker.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackgroundTestsTest {
    private final BackgroundTests tests = new BackgroundTests();
    private final List<String> finished = new CopyOnWriteArrayList<>();

    @Test
    void aSlowModuleDelaysNeitherTheBuildNorTheOtherModules() throws Exception {
        CountDownLatch others = new CountDownLatch(1);
        tests.submit("engine", () -> {
            others.await();
            return finished.add("engine");
        });
        tests.submit("adapter", () -> finished.add("adapter"));
        tests.submit("web", () -> {
            finished.add("web");
            others.countDown();
            return null;
        });

        tests.await();

        assertThat(finished).containsExactly("adapter", "web", "engine");
    }

    @Test
    void everyFailedModuleIsReportedAndTheOthersStillRun() {
        tests.submit("model", () -> {
            throw new MojoFailureException("There are test failures");
        });
        tests.submit("engine", () -> {
            throw new NoClassDefFoundError("Provider");
        });
        tests.submit("adapter", () -> finished.add("adapter"));

        assertThatThrownBy(tests::await)
                .isInstanceOf(MojoFailureException.class)
                .hasMessageContainingAll("model failed", "There are test failures", "engine failed", "Provider");
        assertThat(finished).containsExactly("adapter");
    }

    @ParameterizedTest
    @CsvSource({
        "verify,true",
        "clean verify,true",
        "test,false",
        "package,false",
        "install,false",
        "verify deploy,false"
    })
    void onlyABuildThatEndsWithVerifyTestsInTheBackground(String goals, boolean background) {
        assertThat(StartTestsMojo.endsWithVerify(List.of(goals.split(" ", -1)))).isEqualTo(background);
    }
}
