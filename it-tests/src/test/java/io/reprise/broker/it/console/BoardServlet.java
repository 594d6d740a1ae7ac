package io.reprise.broker.it.console;

import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;

/** Lists the prices of the manual's bean, which is compiled only when the test runs. */
@WebServlet("/bean")
public class BoardServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        response.setContentType("text/plain;charset=UTF-8");
        PrintWriter out = response.getWriter();
        try {
            Map<?, ?> prices = (Map<?, ?>)
                    Class.forName("snapshots_md.PriceBoard").getMethod("prices").invoke(null);
            prices.forEach((subject, price) -> out.println(subject + ": " + price));
        } catch (ReflectiveOperationException e) {
            throw new ServletException(e);
        }
    }
}
