package io.reprise.broker.it.demo;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

/** Posts each strong earthquake to an HTTP service. A message has only one attempt, and an outage does not use it up. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = EarthquakePager.QUEUE),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "outageExceptions", propertyValue = "java.io.IOException"),
            @ActivationConfigProperty(propertyName = "failurePauseInterval", propertyValue = "PT1S")
        })
public class EarthquakePager implements MessageListener {
    public static final String QUEUE = "earthquakes-paged";

    /** The environment entry that holds the service's URL. */
    public static final String SERVICE = "pagerService";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Resource(name = SERVICE)
    private String service;

    @Override
    public void onMessage(Message message) {
        try {
            HTTP.send(
                    HttpRequest.newBuilder(URI.create(service))
                            .POST(BodyPublishers.ofString(message.getBody(String.class)))
                            .build(),
                    BodyHandlers.discarding());
        } catch (IOException | JMSException failure) {
            throw new EJBException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EJBException(interrupted);
        }
    }
}
