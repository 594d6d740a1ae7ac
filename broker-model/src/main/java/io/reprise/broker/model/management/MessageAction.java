package io.reprise.broker.model.management;

/** A way in which an administrator takes a message off its endpoint. */
public sealed interface MessageAction {
    /** Returns the action's name in the management API. */
    String text();

    record Delete() implements MessageAction {
        @Override
        public String text() {
            return "delete";
        }
    }

    /** Moves the message to the endpoint's dead message queue, with its last failure. */
    record DeadLetter() implements MessageAction {
        @Override
        public String text() {
            return "deadLetter";
        }
    }

    /** Moves the message to the end of another queue, where it is a new, undelivered message. */
    record Move(String queueName) implements MessageAction {
        @Override
        public String text() {
            return "move";
        }
    }
}
