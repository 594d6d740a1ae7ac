package io.reprise.broker.it.run;

import io.reprise.broker.it.run.StockPrices.Price;
import io.reprise.broker.it.suite.LiveStream;
import io.reprise.broker.it.suite.SubjectClient;
import java.util.List;

/** The step that shows retained messages (snapshots): a late subscriber receives the last price of each share, each update, and a deletion. */
record StockTicker(SubjectClient subjects, MessageOutput out) {

    private static final String FILTER = "/Stocks/>";
    private static final String DELISTED = "/Stocks/NASDAQ/AMZN";

    void run(Counts counts) {
        StockPrices prices = StockPrices.read();
        out.heading("Stocks: publishing " + prices.earlier().size() + " retained prices of "
                + prices.newest().size()
                + " shares to /Stocks/<market>/<symbol>, then subscribing to " + FILTER);
        prices.earlier().forEach(price -> subjects.publish(price.subject(), price.text()));
        try (LiveStream stream = subjects.mirror(FILTER)) {
            int snapshots = show(stream, "SNAPSHOT", prices.newest().size());
            out.heading("Stocks: publishing one live update per share");
            prices.newest().forEach(price -> subjects.publish(price.subject(), price.text()));
            int updates = show(stream, "UPDATE", prices.newest().size());
            counts.add(
                    "snapshots received by a late subscriber",
                    snapshots,
                    prices.newest().size());
            counts.add("live updates received", updates, prices.newest().size());
            counts.add(
                    "shares with a retained last price",
                    countCurrentSnapshots(prices.newest()),
                    prices.newest().size());

            out.heading("Stocks: delisting " + DELISTED);
            subjects.deleteSnapshot(DELISTED);
            counts.add("delistings noticed by the subscriber", show(stream, "DELETED", 1), 1);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            counts.fail("the stock demonstration was interrupted");
        }
    }

    /** Reads {@code count} events about shares, prints those with the given name, and returns their number. */
    private int show(LiveStream stream, String name, int count) throws InterruptedException {
        int matching = 0;
        for (int i = 0; i < count; i++) {
            LiveStream.Event event = nextAboutAShare(stream);
            if (event.name().equals(name)) {
                matching++;
                out.message("  " + event.json().getString("subject") + "  " + event);
            }
        }
        return matching;
    }

    private static LiveStream.Event nextAboutAShare(LiveStream stream) throws InterruptedException {
        LiveStream.Event event = stream.next();
        while (List.of("RESET", "LIVE", "ALIVE").contains(event.name())) {
            event = stream.next();
        }
        return event;
    }

    private int countCurrentSnapshots(List<Price> newest) {
        return (int) newest.stream()
                .filter(price -> subjects.snapshot(price.subject()).orElse("").equals(price.text()))
                .count();
    }
}
