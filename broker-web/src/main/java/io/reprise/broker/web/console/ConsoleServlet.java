package io.reprise.broker.web.console;

import io.reprise.broker.model.message.Sha256;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;

/** Serves the console's static files under a strict Content Security Policy. They hold no data and need no sign-in. */
public final class ConsoleServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final String INDEX = "/index.html";
    private static final Pattern IMPORT_MAP = Pattern.compile("<script type=\"importmap\">([^<]*)</script>");
    private static final Map<String, String> MEDIA_TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private transient Map<String, byte[]> files = Map.of();
    private String policy = "";

    @Override
    public void init() throws ServletException {
        try {
            files = ConsoleFiles.load(getServletContext());
        } catch (IOException unreadable) {
            throw new ServletException("Cannot read the console's files", unreadable);
        }
        policy = policy(new String(files.get(INDEX), StandardCharsets.UTF_8));
    }

    /** An import map must be inline, so the policy allows it by its hash. Browsers normalise line ends first. */
    private static String policy(String page) {
        String importMap =
                IMPORT_MAP.matcher(page).results().findFirst().orElseThrow().group(1);
        String hash = sha256(importMap.replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8));
        return "default-src 'none'; script-src 'self' 'sha256-" + hash + "'; style-src 'self'; img-src 'self'; "
                + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                + "require-trusted-types-for 'script'";
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getPathInfo() == null) {
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader("Location", "console/");
            return;
        }
        String path = request.getPathInfo().equals("/") ? INDEX : request.getPathInfo();
        byte[] content = files.get(path);
        String mediaType = MEDIA_TYPES.get(path.substring(path.lastIndexOf('.') + 1));
        if (content == null || mediaType == null) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        String etag = '"' + sha256(content) + '"';
        response.setHeader("Content-Security-Policy", policy);
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Cache-Control", "no-cache");
        response.setHeader("ETag", etag);
        if (etag.equals(request.getHeader("If-None-Match"))) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        response.setContentType(mediaType + ";charset=UTF-8");
        response.setContentLength(content.length);
        response.getOutputStream().write(content);
    }

    private static String sha256(byte[] content) {
        return Base64.getEncoder().encodeToString(Sha256.of(content));
    }
}
