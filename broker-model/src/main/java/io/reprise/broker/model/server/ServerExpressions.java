package io.reprise.broker.model.server;

import org.jboss.dmr.ValueExpression;

/** Evaluates WildFly's expressions, such as <code>${env.NAME:default}</code>, as the server does. */
public final class ServerExpressions {

    private ServerExpressions() {}

    /** @throws IllegalStateException if an expression has neither a value in this JVM nor a default */
    public static String resolve(String text) {
        return new ValueExpression(text).resolveString();
    }
}
