package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.model.spi.EngineLocator;
import jakarta.annotation.Resource;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Objects;

/** Receives a test's calls in the server. It is a deployment of the kit and no part of the broker, and needs test mode to start. */
@WebServlet(urlPatterns = "/*", loadOnStartup = 1)
@SuppressWarnings("NullAway.Init") // The container injects the locator and then calls init.
public class DriverServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Resource(lookup = EngineLocator.JNDI_NAME)
    private transient EngineLocator locator;

    private transient BrokerDriver driver;
    private final transient IgnoredProperties ignoredProperties = new IgnoredProperties();
    private byte[] secret;

    @Override
    public void init() {
        driver = new EngineDriver(locator.engine(), ignoredProperties);
        ignoredProperties.listen();
        secret = Objects.requireNonNull(System.getProperty(DriverCall.SECRET), DriverCall.SECRET)
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void destroy() {
        ignoredProperties.close();
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String offered = request.getHeader(DriverCall.SECRET);
        if (offered == null || !MessageDigest.isEqual(secret, offered.getBytes(StandardCharsets.UTF_8))) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        DriverCall call = DriverCall.read(request.getInputStream(), DriverCall.class);
        DriverCall.write(call.run(driver), response.getOutputStream());
    }
}
