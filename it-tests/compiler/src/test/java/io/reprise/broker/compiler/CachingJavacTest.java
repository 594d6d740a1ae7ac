package io.reprise.broker.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CachingJavacTest {
    /** Counts its uses. The second use loads another class, which a closed loader could not do. */
    private static final String PROCESSOR = """
            import java.util.Set;
            import javax.annotation.processing.*;
            import javax.lang.model.element.TypeElement;

            @SupportedAnnotationTypes("*")
            public class Counter extends AbstractProcessor {
                record Reused(int uses) {}

                static int uses;

                public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
                    if (round.processingOver()) {
                        String note = ++uses == 1 ? "first use" : new Reused(uses).toString();
                        processingEnv.getMessager().printMessage(javax.tools.Diagnostic.Kind.NOTE, note);
                    }
                    return false;
                }
            }
            """;

    @Test
    void loadsAProcessorOncePerPath(@TempDir Path one, @TempDir Path other) throws IOException {
        compile(Files.writeString(one.resolve("Counter.java"), PROCESSOR));
        compile(Files.writeString(other.resolve("Counter.java"), PROCESSOR));

        assertThat(compileWithProcessorIn(one)).contains("first use");
        assertThat(compileWithProcessorIn(one)).contains("Reused[uses=2]");
        assertThat(compileWithProcessorIn(other)).contains("first use");
    }

    private static String compileWithProcessorIn(Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Empty.java"), "class Empty {}");
        return compile(source, "-processorpath", folder.toString(), "-processor", "Counter");
    }

    private static String compile(Path source, String... options) throws IOException {
        JavaCompiler javac = new CachingJavac();
        StringWriter output = new StringWriter();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, null)) {
            boolean compiled = javac.getTask(
                            output, files, null, List.of(options), null, files.getJavaFileObjects(source))
                    .call();
            assertThat(compiled).as("%s", output).isTrue();
        }
        return output.toString();
    }
}
