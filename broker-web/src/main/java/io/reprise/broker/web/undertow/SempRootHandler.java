package io.reprise.broker.web.undertow;

import io.reprise.broker.web.request.RequestTarget;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.api.Deployment;
import io.undertow.servlet.api.DeploymentManager;
import java.util.HashMap;
import java.util.Map;

/** Passes a request for {@value #PATH} at the server's root to the web module, which authenticates it like any other. */
public record SempRootHandler(Deployment deployment) implements HttpHandler {
    public static final String PATH = "/SEMP/v2";

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (deployment.getDeploymentState() != DeploymentManager.State.STARTED) {
            exchange.setStatusCode(503).endExchange();
            return;
        }
        String context = deployment.getServletContext().getContextPath();
        String path = PATH + exchange.getRelativePath();
        exchange.setRequestURI(context + exchange.getRequestURI().replaceFirst("^\\w+://[^/]*", ""), false);
        exchange.setRequestPath(context + path).setResolvedPath(context).setRelativePath(path);
        exchange.putAttachment(
                HttpServerExchange.REQUEST_ATTRIBUTES, new HashMap<>(Map.of(RequestTarget.AT_ROOT, context)));
        deployment.getHandler().handleRequest(exchange);
    }
}
