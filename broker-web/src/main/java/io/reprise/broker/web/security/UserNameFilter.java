package io.reprise.broker.web.security;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.web.error.ServletErrors;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.EnumSet;

/** Names a request's user before anything else reads it. A handler runs too early to see Elytron's identity. */
record UserNameFilter(LoginService logins) implements Filter {
    void register(ServletContext context) {
        FilterRegistration.Dynamic registration = context.addFilter("user-name", this);
        registration.setAsyncSupported(true);
        registration.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/*");
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        try {
            logins.nameUser((HttpServletRequest) request);
        } catch (BrokerException refusal) {
            ServletErrors.writeProblem((HttpServletResponse) response, refusal);
            return;
        }
        chain.doFilter(request, response);
    }
}
