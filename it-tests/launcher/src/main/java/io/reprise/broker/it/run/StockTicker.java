package io.reprise.broker.it.run;

import io.reprise.broker.it.run.StockPrices.Price;
import io.reprise.broker.it.suite.LiveStream;
import io.reprise.broker.it.suite.SubjectClient;
import java.util.List;

/** The step that shows retained messages (snapshots): a late subscriber receives the last price of each share, and then each update. */
record StockTicker(SubjectClient subjects, MessageOutput out) {

    private static final String FILTER = "/Stocks/>";

    void run(Counts counts) {
        StockPrices prices = StockPrices.read();
        out.heading("Stocks: publishing " + prices.earlier().size() + " retained prices of "
                + prices.newest().size()
                + " shares to /Stocks/<market>/<symbol>, then subscribing to " + FILTER);
        prices.earlier().forEach(price -> subjects.publish(price.subject(), price.text()));
        try (LiveStream stream = subjects.stream(FILTER)) {
            int snapshots = show(stream, "SNAPSHOT", prices.newest().size());
            stream.next();
            out.heading("Stocks: publishing one live update per share");
            prices.newest().forEach(price -> subjects.publish(price.subject(), price.text()));
            int updates = show(stream, "UPDATE", prices.newest().size());
            counts.add(
                    "snapshots received by a late subscriber",
                    snapshots,
                    prices.newest().size());
            counts.add("live updates received", updates, prices.newest().size());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            counts.fail("the stock demonstration was interrupted");
        }
        counts.add(
                "shares with a retained last price",
                countCurrentSnapshots(prices.newest()),
                prices.newest().size());
    }

    /** Reads {@code count} events, prints those with the given name, and returns their number. */
    private int show(LiveStream stream, String name, int count) throws InterruptedException {
        int matching = 0;
        for (int i = 0; i < count; i++) {
            LiveStream.Event event = stream.next();
            if (event.name().equals(name)) {
                matching++;
                out.message("  " + event.json().getString("subject") + "  " + event);
            }
        }
        return matching;
    }

    private int countCurrentSnapshots(List<Price> newest) {
        return (int) newest.stream()
                .filter(price -> subjects.snapshot(price.subject()).orElse("").equals(price.text()))
                .count();
    }
}
