package com.example.client;

import jakarta.json.JsonObject;
import jakarta.ws.rs.client.Client;
import java.time.Duration;

/** Creates a queue, and fills it with the orders in the replay log. The arguments are the broker's URL, a user and a password. */
public final class Main {
    private Main() {}

    public static void main(String... arguments) throws Exception {
        try (Client client = Clients.withLogin(arguments[1], arguments[2])) {
            Queues queues = new Queues(client.target(arguments[0]));
            queues.create("audit/eu", "orders/eu/>");
            JsonObject queue = queues.replay("audit/eu", Duration.ofMinutes(1));
            System.out.println(queue.getInt("spooledMsgCount") + " orders wait on audit/eu");
        }
    }
}
