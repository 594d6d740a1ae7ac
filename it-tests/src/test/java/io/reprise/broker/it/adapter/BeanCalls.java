package io.reprise.broker.it.adapter;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/**
 * Lets a test observe and control beans over a socket. For a message that contains the {@code call} command, the bean
 * reports the delivery here before it does anything else, and waits for an instruction. The default instruction is
 * {@code return}. The reports are kept in the test's JVM, so they survive a server crash. Thread-safe.
 */
final class BeanCalls implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String HOLD = "hold";

    private final ServerSocket listener;
    private final List<String> reports = new ArrayList<>();
    private final Map<String, String> instructions = new HashMap<>();
    private final Map<String, Socket> held = new HashMap<>();

    private BeanCalls(ServerSocket listener) {
        this.listener = listener;
    }

    static BeanCalls listen() {
        try {
            BeanCalls calls = new BeanCalls(new ServerSocket(0, 100, InetAddress.getLoopbackAddress()));
            Thread thread = new Thread(calls::accept, "bean-calls");
            thread.setDaemon(true);
            thread.start();
            return calls;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns a message text that makes the bean call this listener. */
    String text(String name) {
        return name + " call=" + listener.getLocalPort();
    }

    /** Makes beans block in {@code onMessage} when they receive the named message. */
    synchronized void hold(String name) {
        instructions.put(name, HOLD);
    }

    /**
     * Sets the instruction for the named message: {@code return}, {@code throw} or {@code halt}. It also releases a
     * held bean.
     */
    synchronized void instruct(String name, String instruction) {
        instructions.put(name, instruction);
        Socket waiting = held.remove(name);
        if (waiting != null) {
            instruct(waiting, instruction);
        }
    }

    /** Makes the held delivery throw. Later deliveries of the message return normally. */
    synchronized void failOnce(String name) {
        instruct(name, "throw");
        instruct(name, "return");
    }

    synchronized boolean isHeld(String name) {
        return held.containsKey(name);
    }

    void awaitHeld(String name) {
        await(name + " in its bean's code", () -> isHeld(name));
    }

    /** Returns the reported deliveries of a message in order, e.g. {@code #1} and {@code #2 again}. */
    synchronized List<String> deliveries(String name) {
        return reports.stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .toList();
    }

    void awaitDeliveries(String name, int times) {
        await(name + " seen " + times + " times", () -> deliveries(name).size() >= times);
    }

    /** Closes the connections of all held beans. Call it after the server has stopped. */
    synchronized void disconnectHeld() {
        held.values().forEach(BeanCalls::close);
        held.clear();
    }

    @Override
    public void close() {
        disconnectHeld();
        try {
            listener.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void await(String description, BooleanSupplier condition) {
        Awaitility.await(description)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(condition::getAsBoolean);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket caller = listener.accept();
                handleReport(caller, readLine(caller));
            } catch (IOException disconnected) {
                // The bean's process has exited, or the listener is closed, which ends the loop.
            }
        }
    }

    private static String readLine(Socket caller) throws IOException {
        String line =
                new BufferedReader(new InputStreamReader(caller.getInputStream(), StandardCharsets.UTF_8)).readLine();
        if (line == null) {
            throw new IOException("cut before it said anything");
        }
        return line;
    }

    private synchronized void handleReport(Socket caller, String line) {
        reports.add(line);
        String name = line.substring(0, line.indexOf(' '));
        String instruction = instructions.getOrDefault(name, "return");
        if (instruction.equals(HOLD)) {
            held.put(name, caller);
        } else {
            instruct(caller, instruction);
        }
    }

    private static void instruct(Socket caller, String instruction) {
        try (caller) {
            caller.getOutputStream().write((instruction + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException disconnected) {
            // The bean's process has already exited.
        }
    }

    private static void close(Socket caller) {
        try {
            caller.close();
        } catch (IOException disconnected) {
            // The connection is already closed.
        }
    }
}
