package com.example.shop;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Lists the last 1,000 sold items, newest first. */
@WebServlet("/sales")
public class SalesServlet extends HttpServlet {

    @PersistenceContext
    private EntityManager database;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain;charset=UTF-8");
        database.createQuery("SELECT s.item FROM Sale s ORDER BY s.id DESC", String.class)
                .setMaxResults(1000)
                .getResultList()
                .forEach(response.getWriter()::println);
    }
}
