package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.web.security.LoginService;
import io.reprise.broker.web.security.LoginService.Kind;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import io.undertow.util.SameThreadExecutor;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.xnio.XnioExecutor;

/** Keeps a frozen directory or provider from taking the HTTP workers, which all applications in the server share. Never blocks. */
final class LoginLimiter implements HttpHandler {
    /** An eighth of WildFly's default number of workers. */
    private static final int MAX_RUNNING = ThreadPools.WORKERS;

    private static final int MAX_WAITING = 10_000;
    private static final int MAX_WAIT_SECONDS = 5;
    private static final String BASIC = "Basic ";
    private static final AttachmentKey<Runnable> LEAVE = AttachmentKey.create(Runnable.class);

    private final List<LoginQueue> queues = Stream.of(Kind.values())
            .map(kind -> new LoginQueue(MAX_RUNNING, MAX_WAITING))
            .toList();
    private final LoginService logins;
    private final HttpHandler next;

    LoginLimiter(LoginService logins, HttpHandler next) {
        this.logins = logins;
        this.next = next;
    }

    /** Lets the next login start while this request goes on. */
    static void loginEnded(HttpServerExchange exchange) {
        Optional.ofNullable(exchange.getAttachment(LEAVE)).ifPresent(Runnable::run);
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        Optional<Kind> kind = kindOf(exchange);
        if (kind.isPresent()) {
            exchange.dispatch(SameThreadExecutor.INSTANCE, () -> enter(exchange, kind.get()));
        } else {
            next.handleRequest(exchange);
        }
    }

    private Optional<Kind> kindOf(HttpServerExchange exchange) {
        if (exchange.getRequestMethod().equals(Methods.POST)
                && exchange.getRelativePath().equals("/console/session")) {
            return Optional.of(Kind.CONSOLE);
        }
        String authorization = Objects.toString(exchange.getRequestHeaders().getFirst(Headers.AUTHORIZATION), "");
        if (authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return logins.preparePassword(exchange);
        }
        Matcher bearer = LoginHandler.BEARER.matcher(authorization);
        Optional<String> token = bearer.matches()
                ? Optional.of(bearer.group(1))
                : Optional.ofNullable(exchange.getQueryParameters().get("token"))
                        .map(Deque::peekFirst);
        return token.filter(logins::needsProviderFor).map(text -> Kind.TOKEN_WITH_NEW_KEY);
    }

    private void enter(HttpServerExchange exchange, Kind kind) {
        LoginQueue queue = queues.get(kind.ordinal());
        CompletableFuture<Boolean> turn = queue.enter();
        if (!turn.isDone()) {
            XnioExecutor.Key timeout =
                    exchange.getIoThread().executeAfter(() -> queue.cancel(turn), MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            var unused = turn.thenRun(timeout::remove);
        }
        var unused = turn.thenAccept(granted -> {
            HttpHandler handler = granted ? started -> run(started, kind, queue) : this::refuse;
            exchange.dispatch(exchange.getConnection().getWorker(), handler);
        });
    }

    private void run(HttpServerExchange exchange, Kind kind, LoginQueue queue) throws Exception {
        AtomicBoolean left = new AtomicBoolean();
        Runnable leave = () -> {
            if (!left.getAndSet(true)) {
                queue.leave();
            }
        };
        // The console checks its credentials later, in a servlet.
        if (kind != Kind.CONSOLE) {
            exchange.putAttachment(LEAVE, leave);
        }
        try {
            next.handleRequest(exchange);
        } finally {
            leave.run();
        }
    }

    private void refuse(HttpServerExchange exchange) {
        BrokerException refusal = logins.unavailable("it does not keep up with the logins that wait for it");
        HandlerErrors.send(exchange, refusal.code(), String.valueOf(refusal.getMessage()));
    }
}
