package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example project's {@code BillingIT} uses the same database from a server. */
class TestDatabaseTest {
    private static final ApplicationSchema SCHEMA = ApplicationSchema.create();

    @TempDir
    private Path folder;

    @Test
    void eachTestStartsWithTheRowsFromBeforeTheFirst() throws IOException {
        TestDatabase database = create("""
                CREATE TABLE `order` (id INT AUTO_INCREMENT PRIMARY KEY, `key` TEXT, size INT AS (CHAR_LENGTH(`key`)));
                CREATE TABLE line (id INT REFERENCES `order` (id) ON DELETE CASCADE);
                CREATE VIEW sizes AS SELECT size FROM `order`;
                CREATE SEQUENCE numbers;
                INSERT INTO `order` (`key`) VALUES ('thé; vert');
                INSERT INTO line VALUES (1);
                """);
        database.beginTest();
        database.execute("UPDATE `order` SET `key` = CONCAT(?, NEXTVAL(numbers))", "changed");
        database.execute("CREATE TABLE later SELECT 1 AS id");
        database.backUp();

        database.beginTest();

        assertThat(database.column("SELECT CONCAT(`key`, size) FROM `order`")).containsExactly("thé; vert9");
        assertThat(database.count("line")).isOne();
        assertThat(database.count("later")).isZero();
        assertThat(database.column("SELECT NEXTVAL(numbers)")).containsExactly("2");
        assertThatThrownBy(database::restore).hasMessageContaining("no backup");
    }

    @Test
    void eachClassStartsWithAnEmptySchema() throws IOException {
        create("""
                CREATE TABLE customer (id INT PRIMARY KEY, latest INT);
                CREATE TABLE invoice (id INT PRIMARY KEY, customer INT REFERENCES customer (id));
                ALTER TABLE customer ADD FOREIGN KEY (latest) REFERENCES invoice (id);
                """).beginTest();

        assertThat(create("\n").column("SHOW TABLES")).isEmpty();
    }

    @Test
    void aScriptMayHaveAByteOrderMarkCommentsAndBlocks() throws IOException {
        TestDatabase database = create(
                "\uFEFF-- first\r\nCREATE FUNCTION two() RETURNS INT DETERMINISTIC BEGIN RETURN 2; END;\r\n-- last\r\n");

        assertThat(database.column("SELECT two()")).containsExactly("2");
    }

    @Test
    void aFaultyScriptIsNamed() {
        assertThatThrownBy(() -> create("CREATE TABLE a (id INT); INSERT INTO absent VALUES (1);"))
                .hasMessageContainingAll("shop.sql", "absent");
        assertThatThrownBy(() -> create("SELECT 'thé'".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessage("shop.sql is not UTF-8 text");
    }

    private TestDatabase create(String script) throws IOException {
        return create(script.getBytes(StandardCharsets.UTF_8));
    }

    private TestDatabase create(byte[] script) throws IOException {
        Files.write(folder.resolve("shop.sql"), script);
        return SCHEMA.recreate(new TestFiles(folder.toString()), List.of("shop.sql"));
    }
}
