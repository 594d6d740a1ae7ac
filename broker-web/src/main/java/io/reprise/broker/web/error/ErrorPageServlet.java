package io.reprise.broker.web.error;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Writes the body of errors that the server raises before a resource is reached, mainly for missing or wrong
 * credentials. It is the error page in {@code web.xml}. A direct request for it gets status 404.
 */
public final class ErrorPageServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        boolean errorPage = request.getDispatcherType() == DispatcherType.ERROR;
        int status = errorPage ? statusOf(request) : HttpServletResponse.SC_NOT_FOUND;
        String uri = errorPage
                ? String.valueOf(request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI))
                : request.getRequestURI();
        write(request, response, status, uri);
    }

    private static int statusOf(HttpServletRequest request) {
        return request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) instanceof Integer status
                ? status
                : HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
    }

    private static void write(HttpServletRequest request, HttpServletResponse response, int status, String uri)
            throws IOException {
        String contextPath = request.getContextPath();
        boolean semp = uri.startsWith(contextPath) && ErrorResponses.isSemp(uri.substring(contextPath.length()));
        HttpExceptionMapper.HttpStatusText statusText = HttpExceptionMapper.HttpStatusText.of(status);
        String text = request.getMethod() + " " + uri + ": " + statusText.text();
        byte[] body = ErrorResponses.body(semp, statusText.code(), status, text, request.getMethod(), uri);
        response.setStatus(status);
        ErrorResponses.setHeaders(semp, statusText.code(), status, response::setHeader);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
