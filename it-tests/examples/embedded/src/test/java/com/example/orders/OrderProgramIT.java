package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OrderProgramIT {
    /** The program gets its own JVM, so that no test dependency can stand in for a missing library. */
    @Test
    void runsWithItsRuntimeLibrariesAlone() throws Exception {
        File output = new File("target/program.log");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = "target/classes" + File.pathSeparator + "target/lib/*";
        ProcessBuilder command = new ProcessBuilder(
                        java, "-XX:TieredStopAtLevel=1", "-cp", classPath, OrderProgram.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output);
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary()) {
            command.environment().put("DB_URL", database.jdbcUrl());
            command.environment().put("DB_USER", database.user());
            command.environment().put("DB_PASSWORD", database.password());
            Process program = command.start();
            try {
                assertThat(program.waitFor(2, TimeUnit.MINUTES)).isTrue();
                assertThat(output).content().contains("Received order 7").doesNotContain("NoClassDefFoundError");
                assertThat(program.exitValue()).isZero();
            } finally {
                program.destroyForcibly();
            }
        }
    }

    @Test
    void needsNoServerOrDatabaseBinaries() {
        File[] jars = new File("target/lib").listFiles();

        assertThat(jars).hasSizeLessThanOrEqualTo(55);
        assertThat(Stream.of(jars).mapToLong(File::length).sum()).isLessThan(40_000_000);
    }
}
