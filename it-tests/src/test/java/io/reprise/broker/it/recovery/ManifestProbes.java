package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Runs the probes of the example's Kubernetes manifest against a server. A probe that fails throws an {@link AssertionError} with its output. */
record ManifestProbes(Path folder, int managementPort) {
    private static final Path MANIFEST = Path.of("examples/provisioned/kubernetes.yaml");
    private static final String SCRIPT = "(?s)readinessProbe:.*?- \\|\\n(.*?)periodSeconds";

    void assertAllPass() throws IOException, InterruptedException {
        String manifest = Files.readString(MANIFEST);
        List<String> paths = find("httpGet: \\{path: (\\S+), port: management}", manifest);
        assertThat(paths).hasSize(2);
        for (String path : paths) {
            get(path);
        }
        String readiness = find(SCRIPT, manifest).get(0);
        assertThat(ManualPage.named("monitoring.md").code("yaml", "readinessProbe"))
                .containsIgnoringWhitespaces(readiness);
        run(readiness);
    }

    void get(String path) throws InterruptedException {
        run("curl -fsS --noproxy '*' http://127.0.0.1:9990" + path);
    }

    private void run(String script) throws InterruptedException {
        new PageShell(folder).run(script.replace(":9990", ":" + managementPort));
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
