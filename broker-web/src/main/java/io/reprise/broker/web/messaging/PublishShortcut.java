package io.reprise.broker.web.messaging;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.broker.CachingBrokerSource;
import io.reprise.broker.web.broker.JndiBrokerSource;
import io.reprise.broker.web.error.AnyExceptionMapper;
import io.reprise.broker.web.error.ServletErrors;
import io.reprise.broker.web.push.ForwardedHeaders;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.undertow.ChargedBody;
import io.reprise.broker.web.undertow.ClientConnection;
import io.reprise.broker.web.undertow.DeferredResponse;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.AbstractMultivaluedMap;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the usual request of {@link PublishResource} before Jakarta REST, whose matching, filters and injection cost more
 * than storing the message. It takes only requests that those steps would pass unchanged. The response is the same.
 */
public final class PublishShortcut extends HttpFilter {
    private static final long serialVersionUID = 1L;

    /** Names that need no decoding or normalising, apart from the escaped slashes of a queue's name. */
    private static final Pattern PATH = Pattern.compile(
            "/rest/v1/(%1$s)/(?:TOPIC/(%1$s(?:/%1$s)*+)|QUEUE/(%1$s(?:%%2F%1$s)*+))".formatted("\\w[\\w.-]*+"));

    private static final Pattern ACCEPT =
            Pattern.compile("(?:\\*/\\*|application/json)(?:, ?(?:\\*/\\*|\\w++/\\w++))*+");
    private static final Pattern CONTENT_TYPE = Pattern.compile("\\w++/[\\w.+-]++(?:; ?charset=(?i:utf-8))?");

    private final transient BrokerSource source;
    private final transient InstantSource clock;

    public PublishShortcut() {
        this(new CachingBrokerSource(new JndiBrokerSource()), InstantSource.system());
    }

    public PublishShortcut(BrokerSource source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Matcher path = PATH.matcher(
                request.getRequestURI().substring(request.getContextPath().length()));
        if (request.getMethod().equals("POST")
                && path.matches()
                && Callers.isClient(path.group(1))
                && isPlain(request)) {
            serve(path, request, response);
        } else {
            chain.doFilter(request, response);
        }
    }

    private static boolean isPlain(HttpServletRequest request) {
        return request.getQueryString() == null
                && request.getRequestedSessionId() == null
                && request.getHeader(HttpHeaders.IF_MATCH) == null
                && request.getHeader(HttpHeaders.IF_NONE_MATCH) == null
                && request.getHeader(HttpHeaders.CONTENT_ENCODING) == null
                && isAbsentOr(request, HttpHeaders.ACCEPT, ACCEPT)
                && isAbsentOr(request, HttpHeaders.CONTENT_TYPE, CONTENT_TYPE);
    }

    private static boolean isAbsentOr(HttpServletRequest request, String header, Pattern plain) {
        Enumeration<String> values = request.getHeaders(header);
        return !values.hasMoreElements()
                || (plain.matcher(values.nextElement()).matches() && !values.hasMoreElements());
    }

    private void serve(Matcher path, HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            publish(path, request);
        } catch (RuntimeException fault) {
            ServletErrors.writeProblem(response, AnyExceptionMapper.describe(fault, "POST " + path.group()));
        }
    }

    private void publish(Matcher path, HttpServletRequest request) throws IOException {
        BrokerSpi broker = source.broker();
        VpnSpi vpn = Callers.vpn(broker, path.group(1), request);
        Supplier<TopicName> destination = () -> path.group(2) == null
                ? TopicName.queueTopic(path.group(3).replace("%2F", "/"))
                : TopicName.of(path.group(2));
        ChargedBody body = new ChargedBody(request.getInputStream(), MemoryBudget.of(broker));
        ClientConnection.afterResponse(body::close);
        MultivaluedMap<String, String> headers = headers(request);
        Message read = PublishResource.message(destination, headers, body, new Problems(), clock);
        request.getInputStream().close();
        Message message = ForwardedHeaders.addTo(read, headers, broker, vpn.name(), clock.instant());
        if (message.deliveryMode().isGuaranteed()) {
            DeferredResponse.sendAfter(vpn.submit(WorkUnit.publishing(message)), PublishResource::result);
        } else {
            byte[] result = PublishResource.publishDirect(vpn, message);
            DeferredResponse.sendAfter(PendingOutcome.done(), done -> result);
        }
    }

    private static MultivaluedMap<String, String> headers(HttpServletRequest request) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        request.getHeaderNames()
                .asIterator()
                .forEachRemaining(name -> headers.put(name, Collections.list(request.getHeaders(name))));
        return new AbstractMultivaluedMap<>(headers) {};
    }
}
