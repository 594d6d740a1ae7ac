package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.DeadLetterCommands;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import java.util.List;

/** Points out the messages that a recovery leaves to be processed. */
record RemainingWork(Session session, List<Endpoint> endpoints) {

    /** The replays can end long before the messages that arrived meanwhile are processed. */
    void noteWaitingMessages() {
        try {
            for (Endpoint endpoint : endpoints) {
                long waiting = Endpoint.messagesIn(session.semp().monitor(endpoint.path()));
                if (waiting > 0) {
                    session.terminal()
                            .note(endpoint.name() + " still has " + Fields.messages(waiting) + " to process.");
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
