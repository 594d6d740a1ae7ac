package io.reprise.broker.web.undertow;

import io.reprise.broker.model.spi.access.AllowedOrigins;
import io.reprise.broker.web.proxy.PublicAddress;
import io.reprise.broker.web.proxy.TrustedProxies;
import io.reprise.broker.web.security.LoginService;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import jakarta.servlet.ServletContext;

/** Puts this package's handlers in front of the web module. Undertow loads it as a service. */
public final class RequestHandlers implements ServletExtension {
    @Override
    public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
        LoginService logins = LoginService.start(context);
        deployment.addSecurityWrapper(next -> new LoginHandler(logins, next));
        TrustedProxies proxies = TrustedProxies.read(System.getProperties());
        deployment.addInitialHandlerChainWrapper(
                next -> new ClientAddressHandler(proxies, new LoginLimiter(logins, next)));
        AllowedOrigins origins = AllowedOrigins.read(System.getProperties());
        deployment.addInitialHandlerChainWrapper(
                next -> PublicAddress.adaptingCookies(deployment.getContextPath(), next));
        deployment.addInitialHandlerChainWrapper(
                next -> new OriginGuard(origins, new UrlEscaper(new HeaderNormalizer(new Http2KeepAlive(next)))));
        deployment.addInitialHandlerChainWrapper(VersionHeader::new);
    }
}
