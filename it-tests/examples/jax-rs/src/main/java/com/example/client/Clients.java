package com.example.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.ClientRequestFilter;
import java.util.Base64;
import java.util.concurrent.TimeUnit;

public final class Clients {
    private Clients() {}

    /** A filter also reaches the requests of an event source. The read time-out must exceed the 15 s between a stream's heartbeats. */
    public static Client withLogin(String user, String password) {
        String login = "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        ClientRequestFilter filter = request -> request.getHeaders().putSingle("Authorization", login);
        return ClientBuilder.newBuilder()
                .connectTimeout(10, TimeUnit.SECONDS)
                .readTimeout(60, TimeUnit.SECONDS)
                .register(filter, ClientRequestFilter.class)
                .build();
    }
}
