package com.example.billing;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Sends items to {@link Billing}, and lists the invoices that it has written. */
@Stateless
@Path("invoices")
public class Invoices {

    @Inject
    private JMSContext jms;

    @Resource(lookup = Billing.DATASOURCE)
    private DataSource database;

    @POST
    public void request(String item) {
        jms.createProducer().send(jms.createQueue("billing"), item);
    }

    /** Returns one line for each invoice, with its item. */
    @GET
    @Produces(MediaType.TEXT_PLAIN)
    public String list() throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement("SELECT item FROM invoice ORDER BY item");
                ResultSet rows = query.executeQuery()) {
            StringBuilder lines = new StringBuilder();
            while (rows.next()) {
                lines.append(rows.getString("item")).append('\n');
            }
            return lines.toString();
        }
    }
}
