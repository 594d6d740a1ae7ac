package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.shop.FaultyShop.Driver;
import io.reprise.broker.it.shop.FaultyShop.Step;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Requests insert a row and send a message, in either order, while their database or the server fails. Each ends with both or neither. Those that
 * send first use a factory of the application's own.
 */
@Tag("system")
class InterruptedSenderIT {
    private static final List<Boolean> INSERT_FIRST = List.of(true, false);
    private static final List<Step> PHASES = List.of(Step.COMMIT, Step.PREPARE);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Note> notes = new ArrayList<>();

    /** @param succeeded false also if the request got no answer */
    private record Note(int id, CompletableFuture<Boolean> succeeded) {}

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "POSTGRESQL"})
    void everyFaultLeavesTheRowAndItsMessageOrNeither(Driver driver) throws Exception {
        try (FaultyShop shop = new FaultyShop(driver, Duration.ZERO, Map.of())) {
            shop.start();
            shop.database.tables().execute("CREATE TABLE notes (id INT)");
            shop.shop.deploy(ShrinkWrap.create(WebArchive.class, "notes.war")
                    .addClasses(NoteServlet.class, OwnFactoryServlet.class)
                    .setManifest(new StringAsset("Dependencies: deployment.broker-ear.ear.adapter\n")));

            for (boolean insertFirst : INSERT_FIRST) {
                for (Fault fault : List.of(Fault.CUT_BEFORE, Fault.CUT_AFTER, Fault.CUT_DELIVER_LATE)) {
                    cutConnection(shop, fault, insertFirst);
                }
            }

            List<Note> decided = holdEachPhase(shop);
            shop.database.stop().run();
            PHASES.forEach(step -> shop.at(step).resume());
            shop.database.start().run();
            awaitExactNotes(shop, decided);

            decided = holdEachPhase(shop);
            shop.shop.server().kill();
            PHASES.forEach(step -> shop.at(step).resume());
            shop.startServer();
            awaitExactNotes(shop, decided);
        }
    }

    private void cutConnection(FaultyShop shop, Fault fault, boolean insertFirst) throws SQLException {
        Note unprepared = writeWith(shop, Step.PREPARE, fault, insertFirst);
        assertThat(unprepared.succeeded()).succeedsWithin(FaultyShop.TIMEOUT).isEqualTo(false);
        Note decided = writeWith(shop, Step.COMMIT, fault, insertFirst);
        assertThat(decided.succeeded()).succeedsWithin(FaultyShop.TIMEOUT).isEqualTo(true);
        shop.at(Step.PREPARE).deliverLate();
        shop.at(Step.COMMIT).dropDelayed();

        awaitExactNotes(shop, List.of(decided));
        assertThat(rowsOf(shop, unprepared)).isZero();
    }

    /** Leaves requests waiting before and after each of the database's phases, and returns those that must commit. */
    private List<Note> holdEachPhase(FaultyShop shop) {
        List<Note> decided = new ArrayList<>();
        int preparedInBroker = 0;
        for (Fault fault : List.of(Fault.HOLD_REQUEST, Fault.HOLD_ANSWER)) {
            for (boolean insertFirst : INSERT_FIRST) {
                writeWith(shop, Step.PREPARE, fault, insertFirst);
                decided.add(writeWith(shop, Step.COMMIT, fault, insertFirst));
                preparedInBroker += 2;
            }
        }
        int expected = preparedInBroker;
        await("the broker to prepare beside the database, and to commit after it")
                .atMost(FaultyShop.TIMEOUT)
                .until(shop.shop.broker()::preparedBranches, count -> count == expected);
        return decided;
    }

    /** Returns the note that has met the fault. A request can fail earlier, on a pooled connection that a former fault has broken. */
    private Note writeWith(FaultyShop shop, Step step, Fault fault, boolean insertFirst) {
        shop.at(step).arm(fault);
        for (int attempt = 0; attempt < 30; attempt++) {
            Note note = write(shop, insertFirst);
            await(fault + " at " + step)
                    .atMost(FaultyShop.TIMEOUT)
                    .until(() -> note.succeeded().isDone() || !shop.at(step).isArmed());
            if (!shop.at(step).isArmed()) {
                return note;
            }
        }
        throw new AssertionError("No request reached " + step);
    }

    private Note write(FaultyShop shop, boolean insertFirst) {
        int id = notes.size() + 1;
        shop.shop.broker().createQueue(NoteServlet.NOTES + id, Map.of());
        String path = insertFirst ? "/notes/new" : "/notes/own";
        HttpRequest request = HttpRequest.newBuilder(
                        shop.shop.server().httpUri().resolve(path + "?id=" + id + "&insertFirst=" + insertFirst))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        Note note = new Note(
                id,
                http.sendAsync(request, BodyHandlers.discarding())
                        .handle((response, failure) -> failure == null && response.statusCode() == 200));
        notes.add(note);
        return note;
    }

    private void awaitExactNotes(FaultyShop shop, List<Note> decided) throws SQLException {
        await().atMost(FaultyShop.TIMEOUT)
                .until(() -> notes.stream().allMatch(note -> note.succeeded().isDone()));
        shop.awaitExactTables();
        for (Note note : notes) {
            long rows = rowsOf(shop, note);
            assertThat(shop.shop.broker().depth(NoteServlet.NOTES + note.id()))
                    .as("messages of note %d", note.id())
                    .isEqualTo(rows);
            if (decided.contains(note) || note.succeeded().join()) {
                assertThat(rows).as("rows of note %d", note.id()).isOne();
            }
        }
    }

    private static long rowsOf(FaultyShop shop, Note note) throws SQLException {
        return shop.database
                .tables()
                .column("SELECT id FROM notes WHERE id = " + note.id())
                .size();
    }
}
