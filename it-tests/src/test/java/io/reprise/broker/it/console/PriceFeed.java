package io.reprise.broker.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.model.testing.SubscriberTable;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes prices over HTTP, and knows which snapshots the broker must therefore have. */
public final class PriceFeed {
    private static final int BATCH = 2_500;

    private final Supplier<Api> api;
    private final Map<String, String> prices = new HashMap<>();
    private int changed;

    public PriceFeed(Supplier<Api> api) {
        this.api = api;
    }

    /** Asserts that a board's rows show exactly the expected prices. */
    public void check(Stream<String> rows) {
        SubscriberTable.check(
                rows.map(row -> row.split(": ", 2)).collect(Collectors.toMap(row -> row[0], row -> row[1])), prices);
    }

    /** Sets the first {@code count} prices. */
    public void publish(int count, String price) {
        for (int from = 0; from < count; from += BATCH) {
            List<String> subjects = IntStream.range(from, Math.min(count, from + BATCH))
                    .mapToObj(PriceFeed::subject)
                    .toList();
            send(subjects, "'body':'" + price + "'");
            subjects.forEach(subject -> prices.put(subject, price));
        }
    }

    /** Sets a price that no later change overwrites, so that a board that misses it stays wrong. */
    public void changeOne(String price) {
        send(List.of(next(price)), "'body':'" + price + "'");
    }

    /** Updates some prices with text and with bytes, deletes some, and lets some expire. A crash loses none of this. */
    public void changeDurably() {
        for (int i = 0; i < 5; i++) {
            String price = "<b>" + changed + " €";
            send(List.of(next(price)), "'body':'" + price + "'");
            send(
                    List.of(next(price)),
                    "'encoding':'base64','body':'" + Base64.getEncoder().encodeToString(price.getBytes(UTF_8)) + "'");
            send(List.of(next(null)), "'body':'brief','timeToLiveMillis':300");
            assertAccepted(api.get().delete("rest/snapshot?subject=" + Api.encoded(next(null))));
            assertAccepted(api.get().post("rest/produce?retained=false&subject=prices/rumour", price));
        }
    }

    void changeWithDirectMessages() {
        for (int i = 0; i < 10; i++) {
            assertAccepted(
                    api.get().post("rest/produce?qos=standard&subject=" + Api.encoded(next("direct")), "direct"));
        }
    }

    /** Returns a subject that has not changed yet, and expects the given price for it, or none. */
    private String next(@Nullable String price) {
        String subject = subject(changed++);
        prices.compute(subject, (key, old) -> price);
        return subject;
    }

    private static String subject(int number) {
        return "prices/Zürich Re." + number;
    }

    private void send(List<String> subjects, String fields) {
        String batch = subjects.stream()
                .map(subject -> "{'destination':'/TOPIC/" + subject + "','retained':true," + fields + "}")
                .collect(Collectors.joining(",", "{'messages':[", "]}"));
        assertAccepted(api.get().json("POST", "rest/v1/default", batch.replace('\'', '"')));
    }

    private static void assertAccepted(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }
}
