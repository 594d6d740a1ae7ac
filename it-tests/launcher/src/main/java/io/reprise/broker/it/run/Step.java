package io.reprise.broker.it.run;

import java.util.function.Supplier;

/** Runs a step of the launcher, and adds the step's name and the root cause to the message of a failure. */
final class Step {
    private Step() {}

    static void run(String name, Runnable step) {
        get(name, () -> {
            step.run();
            return true;
        });
    }

    static <T> T get(String name, Supplier<T> step) {
        try {
            return step.get();
        } catch (RuntimeException failure) {
            Throwable root = failure;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            String cause = root == failure ? "" : " (" + root + ")";
            throw new IllegalStateException(
                    "The step \"" + name + "\" failed: " + failure.getMessage() + cause, failure);
        }
    }
}
