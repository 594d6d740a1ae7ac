package io.reprise.broker.it.beans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.reprise.broker.it.fixture.PostgreSql;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterGroup;
import jakarta.json.Json;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.xml.XMLConstants;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import org.assertj.core.api.SoftAssertions;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each cause is thrown by the real library with several values. It must be one text whatever the value, and another than all other causes. */
class FailureTextsTest {
    private static final DeadLetter DEATH = new DeadLetter(DeathReason.REDELIVERY, "q", 0, 1);
    private static final List<String> NAMES = List.of("ann", "Bob Miller", "O'Brien", "zoë (sales)");

    /** With these, a text is longer than the 500 characters that are stored. */
    private static final List<String> LONG_NAMES = List.of("ann ".repeat(140) + "x", "Bob, ".repeat(130) + "x");

    private interface Cause {
        void provoke(String value) throws Exception;
    }

    record Order(int amount, int price, DayOfWeek day) {}

    @Entity
    @Table(name = "customers")
    static class Customer {
        @Id
        String name = "";
    }

    @Test
    void jackson() {
        ObjectMapper mapper = new ObjectMapper();

        assertTexts(
                value -> mapper.readValue("{\"amount\":\"" + value + "\"}", Order.class),
                value -> mapper.readValue("{\"day\":\"" + value + "\"}", Order.class),
                value -> mapper.readValue("{\"colour\":\"" + value + "\"}", Order.class),
                value -> mapper.readValue("{\"size\":\"" + value + "\"}", Order.class),
                value -> mapper.readTree("{\"day\":\"" + value),
                value -> mapper.readTree("{\"day\":\"" + value + "\";}"));
    }

    @Test
    void jsonProcessingAndTheJdk() {
        assertTexts(
                value -> Json.createReader(new StringReader("{\"day\":\"" + value + "\""))
                        .read(),
                value -> Json.createReader(new StringReader("{\"" + value + "\" 1}"))
                        .read(),
                Integer::parseInt,
                LocalDate::parse);
    }

    @Test
    void jaxp() throws Exception {
        Schema schema = SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
                .newSchema(new StreamSource(new StringReader("""
                        <schema xmlns="http://www.w3.org/2001/XMLSchema">
                          <element name="amount" type="int"/><element name="note" type="string"/>
                        </schema>""")));
        List<Cause> causes = new ArrayList<>();
        for (String document :
                List.of("<amount>%s</amount>", "<colour>%s</colour>", "<size>%s</size>", "<note>%s</x>", "<note>%s")) {
            causes.add(value ->
                    schema.newValidator().validate(new StreamSource(new StringReader(document.formatted(value)))));
        }

        assertTexts(causes.toArray(Cause[]::new));
    }

    @Test
    @Tag("slow")
    void mariaDb() throws SQLException {
        TestSchema schema = TestSchema.create();
        assertTextsOfDatabase(schema.jdbcUrl(), schema.user(), schema.password());
    }

    @Test
    @Tag("system")
    void postgreSql() throws Exception {
        try (PostgreSql server = PostgreSql.startTemporary()) {
            assertTextsOfDatabase(server.jdbcUrl(), PostgreSql.USER, PostgreSql.PASSWORD);
        }
    }

    private static void assertTextsOfDatabase(String url, String user, String password) throws SQLException {
        try (Connection database = DriverManager.getConnection(url, user, password);
                Statement statement = database.createStatement();
                SessionFactory hibernate = new Configuration()
                        .addAnnotatedClass(Customer.class)
                        .setProperty("hibernate.connection.url", url)
                        .setProperty("hibernate.connection.username", user)
                        .setProperty("hibernate.connection.password", password)
                        .setProperty("hibernate.jdbc.batch_size", "10")
                        .buildSessionFactory()) {
            statement.execute("CREATE TABLE customers (name VARCHAR(700) PRIMARY KEY)");
            statement.execute("CREATE TABLE parents (name VARCHAR(700) PRIMARY KEY)");
            statement.execute("""
                    CREATE TABLE orders (login VARCHAR(700) UNIQUE, mail VARCHAR(700) UNIQUE, parent VARCHAR(700), note VARCHAR(700),
                      code VARCHAR(2), amount INT NOT NULL DEFAULT 1 CHECK (amount > 0), price INT NOT NULL DEFAULT 1,
                      FOREIGN KEY (parent) REFERENCES parents (name))""");
            assertTexts(
                    insert(database, "(login) VALUES (?)"),
                    insert(database, "(mail) VALUES (?)"),
                    insert(database, "(parent) VALUES (?)"),
                    insert(database, "(code) VALUES (?)"),
                    insert(database, "(note, amount) VALUES (?, 0)"),
                    insert(database, "(note, amount) VALUES (?, NULL)"),
                    insert(database, "(note, price) VALUES (?, NULL)"),
                    insert(database, "(price) VALUES (CAST(? AS INTEGER))"),
                    value -> twice(
                            value,
                            name -> hibernate.inTransaction(session -> {
                                Customer customer = new Customer();
                                customer.name = name;
                                session.persist(customer);
                            })));
        }
    }

    private static void twice(String value, Consumer<String> work) {
        work.accept(value);
        work.accept(value);
    }

    /** Inserts twice, to violate a unique key. */
    private static Cause insert(Connection database, String values) {
        return value -> {
            try (PreparedStatement insert = database.prepareStatement("INSERT INTO orders " + values)) {
                insert.setString(1, value);
                insert.execute();
                insert.execute();
            }
        };
    }

    private static void assertTexts(Cause... causes) {
        SoftAssertions softly = new SoftAssertions();
        for (List<String> values : List.of(NAMES, LONG_NAMES)) {
            Map<String, String> earlier = new HashMap<>();
            for (Cause cause : causes) {
                Map<String, String> texts = new HashMap<>();
                for (String value : values) {
                    DeliveryFailure failure = failureOf(cause, value);
                    texts.put(
                            DeadLetterGroup.textIdOf(EndpointKind.QUEUE, DEATH, Optional.of(failure)),
                            failure.message());
                }
                softly.assertThat(texts).as("one cause").hasSize(1);
                texts.forEach((id, text) -> softly.assertThat(earlier.put(id, text))
                        .as("another cause than %s", text)
                        .isNull());
            }
        }
        softly.assertAll();
    }

    /** All have one class and one line, so that only the text can tell them apart. */
    private static DeliveryFailure failureOf(Cause cause, String value) {
        Throwable root = catchThrowable(() -> cause.provoke(value));
        assertThat(root).as("the failure for '%s'", value).isNotNull();
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return new DeliveryFailure(
                "Failure", String.valueOf(root.getMessage()), "com.shop.Orders.book(Orders.java:7)", List.of(), 0, "");
    }
}
