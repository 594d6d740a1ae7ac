package io.reprise.broker.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that clients can navigate the API by links: each object links to every documented collection below it. */
class LinksTest {
    private static final Pattern BELOW_AN_OBJECT = Pattern.compile("(SEMP/v2/\\w+/(?:\\w+/[^/]+/)*\\w+/[^/]+)/(\\w+)");

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final ExampleFixture fixture = new ExampleFixture(server);

    @Test
    void anObjectLinksToEachCollectionBelowIt() {
        fixture.create();
        Map<String, List<String>> missing = new TreeMap<>();

        int[] checked = {0};
        collections().forEach((object, children) -> {
            TestResponse answer = server.as("admin").get(object);
            if (answer.status() == 200) {
                checked[0]++;
                JsonObject links = answer.json().getJsonObject("links");
                List<String> unlinked = children.stream()
                        .filter(name -> !links.getString(name + "Uri", "").endsWith("/" + object + "/" + name))
                        .toList();
                if (!unlinked.isEmpty()) {
                    missing.put(object, unlinked);
                }
            }
        });

        assertThat(missing).isEmpty();
        assertThat(checked[0]).as("objects with something below them").isGreaterThan(10);
    }

    /** Returns the names of the child collections by the example path of their parent object. */
    private static Map<String, List<String>> collections() {
        Map<String, List<String>> result = new TreeMap<>();
        for (ExampleRequest request : ExampleRequest.all()) {
            Matcher children = BELOW_AN_OBJECT.matcher(request.path());
            if (request.verb().equals("GET") && children.matches()) {
                result.merge(children.group(1), List.of(children.group(2)), LinksTest::concat);
            }
        }
        return result;
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
