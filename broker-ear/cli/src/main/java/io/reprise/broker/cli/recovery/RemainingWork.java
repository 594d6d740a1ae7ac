package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.DeadLetterCommands;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.List;

/** Points out the messages that a recovery leaves to be processed. */
record RemainingWork(Session session, List<Endpoint> endpoints) {

    private static final String WAITING = "spooledMsgCount";

    /** The replays can end long before the messages that arrived meanwhile are processed. */
    void noteWaitingMessages() {
        try {
            for (Endpoint endpoint : endpoints) {
                JsonObject state = session.semp().monitor(endpoint.path() + "?select=" + WAITING);
                if (Fields.number(state, WAITING) > 0) {
                    session.terminal()
                            .note(endpoint.name() + " still has " + Fields.messages(state, WAITING) + " to process.");
                }
            }
        } catch (CommandFailure failure) {
            session.terminal().note("Cannot count the waiting messages: " + failure.getMessage());
        }
    }

    /** Messages that failed while the database was broken were not consumed, so no replay includes them. */
    void noteDeadLetters() {
        try {
            for (Endpoint endpoint : endpoints) {
                DeadLetterCommands.retryAdvice(session, endpoint)
                        .ifPresent(
                                advice -> session.terminal().note("A recovery does not redo dead letters. " + advice));
            }
        } catch (CommandFailure failure) {
            // The recovery has succeeded. A failure here would make a script restore the database again.
            session.terminal().note("Cannot look for dead letters: " + failure.getMessage());
        }
    }
}
