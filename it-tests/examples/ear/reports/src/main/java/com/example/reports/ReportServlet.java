package com.example.reports;

import jakarta.ejb.EJB;
import jakarta.jms.JMSException;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

@WebServlet("/week")
public class ReportServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    @EJB
    private transient WeeklyReport report;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        response.setContentType("text/plain");
        try {
            response.getWriter().print(report.countByTest());
        } catch (JMSException e) {
            throw new ServletException(e);
        }
    }
}
