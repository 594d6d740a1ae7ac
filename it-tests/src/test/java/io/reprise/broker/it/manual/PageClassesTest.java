package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageClassesTest {

    @TempDir
    private Path folder;

    @Test
    void everyClassOfTheReadmeAndTheManualCompiles() throws IOException {
        List<String> pages = new ArrayList<>(List.of("../README.md"));
        try (Stream<Path> files = Files.list(ManualPage.DOCS)) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".md"))
                    .forEach(pages::add);
        }

        PageClasses.compile(pages, folder);

        assertThat(folder.resolve("shared_transactions_md/OrderBean.class")).exists();
    }
}
