package io.reprise.broker.it.shop.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.atomic.AtomicInteger;

/** Confirms an order through an HTTP service, and blocks for as long as that takes. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = MailBean.QUEUE),
            @ActivationConfigProperty(propertyName = "maxSequentialDeliveryFailures", propertyValue = "5"),
            @ActivationConfigProperty(propertyName = "failurePauseInterval", propertyValue = "PT0.2S")
        })
public class MailBean extends ShopBean implements MessageListener {
    public static final String QUEUE = "mails";
    public static final String SERVICE_PROPERTY = "shop.mailService";

    static final AtomicInteger FAILED_CALLS = new AtomicInteger();

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Override
    public void onMessage(Message message) {
        String[] idAndCustomer = text(message).split(" ", -1);
        if (post(idAndCustomer[1]) != 204) {
            throw new IllegalArgumentException("No mailbox for " + idAndCustomer[1]);
        }
        lock(idAndCustomer[0]).mails++;
        book(message);
    }

    private static int post(String customer) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(System.getProperty(SERVICE_PROPERTY) + customer))
                .POST(BodyPublishers.noBody())
                .build();
        try {
            return HTTP.send(request, BodyHandlers.discarding()).statusCode();
        } catch (IOException failure) {
            FAILED_CALLS.incrementAndGet();
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EJBException(interrupted);
        }
    }
}
