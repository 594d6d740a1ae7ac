package io.reprise.broker.web;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.util.List;

/** An HTTP response, with accessors for JSON and SEMP bodies. */
public record TestResponse(HttpResponse<String> response) {
    public int status() {
        return response.statusCode();
    }

    public String text() {
        return response.body();
    }

    public String header(String name) {
        return response.headers().firstValue(name).orElse("");
    }

    public String etag() {
        return header("ETag");
    }

    /** Returns the ETag that the object has after this many further changes. */
    public String etagAfter(int changes) {
        return "\"" + (Long.parseLong(etag().replace("\"", "")) + changes) + "\"";
    }

    public JsonObject json() {
        return Json.createReader(new StringReader(text())).readObject();
    }

    public JsonObject data() {
        return json().getJsonObject("data");
    }

    public JsonObject meta() {
        return json().getJsonObject("meta");
    }

    /** Returns one attribute of each object in a list response. */
    public List<String> column(String attribute) {
        return json().getJsonArray("data").getValuesAs(JsonObject.class).stream()
                .map(row -> row.get(attribute))
                .map(value -> value instanceof JsonString string ? string.getString() : String.valueOf(value))
                .toList();
    }

    /** Returns the code and status of a SEMP error, such as {@code 11 INVALID_PARAMETER}. */
    public String sempError() {
        JsonObject error = meta().getJsonObject("error");
        return error.getInt("code") + " " + error.getString("status");
    }

    public String sempDescription() {
        return meta().getJsonObject("error").getString("description");
    }

    /** Returns the cursor query of the next page, or an empty string on the last page. */
    public String nextPage() {
        JsonValue paging = meta().get("paging");
        return paging == null ? "" : paging.asJsonObject().getString("cursorQuery");
    }
}
