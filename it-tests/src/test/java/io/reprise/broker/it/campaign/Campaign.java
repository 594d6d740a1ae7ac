package io.reprise.broker.it.campaign;

import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Random;

/**
 * The sizes of long-running tests. The {@code campaign} profile sets them through system properties, and the defaults
 * give the short forms that every build runs.
 *
 * <p>Results are printed, and appended as table rows to {@code target/campaign/results.md}. The campaigns whose results are
 * published use {@code CampaignPage} instead.
 */
public final class Campaign {

    private static final Path RESULTS = Path.of("target", "campaign", "results.md");

    private Campaign() {}

    /** Returns whether this is a campaign, in which loads run at their full size and speed. */
    public static boolean isLongForm() {
        return Boolean.getBoolean("campaign.longForm");
    }

    /** Returns the number of kill rounds. */
    public static int rounds() {
        return Integer.getInteger("campaign.rounds", 3);
    }

    /** Returns the maximum number of messages that are acknowledged before a kill. */
    public static int messagesPerRound() {
        return Integer.getInteger("campaign.messages", 1_000);
    }

    /** Returns the number of messages in a backlog. */
    public static int backlog() {
        return Integer.getInteger("campaign.backlog", 50_000);
    }

    /** Returns the number of messages in the replay log. */
    public static int replayLogMessages() {
        return Integer.getInteger("campaign.logged", 50_000);
    }

    /** Returns the number of messages published while replays start and are cancelled. */
    public static int messagesDuringReplays() {
        return Integer.getInteger("campaign.seam", Samples.of(8_000));
    }

    /** Returns the number of messages published on each of eight subjects while subscribers join and leave. */
    public static int subjectMessages() {
        return Integer.getInteger("campaign.subjectMessages", 400);
    }

    /** Returns the minimum number of replays that start while {@link #messagesDuringReplays} are published. */
    public static int minReplayStarts() {
        return Integer.getInteger("campaign.seamStarts", 12);
    }

    /** Returns the number of live subscribers that each read 9 MB beside a stalled one. */
    public static int readers() {
        return Integer.getInteger("campaign.readers", 5);
    }

    /** Returns the number of queues in a long listing. */
    public static int queues() {
        return Integer.getInteger("campaign.queues", 300);
    }

    /** Returns the number of randomly mutated requests. */
    public static int mutations() {
        return Integer.getInteger("campaign.mutations", Samples.of(3_000));
    }

    /**
     * Returns whether elapsed times are asserted. That happens only under {@code -Pbench}, which needs an idle machine.
     */
    public static boolean assertsTimes() {
        return Boolean.getBoolean("bench.assertTimes");
    }

    /** The random seed of this run. */
    public static long seed() {
        return Seeds.seed();
    }

    /** Returns a random, log-uniformly distributed number of messages, up to {@link #messagesPerRound}. */
    public static int randomMessageCount(Random random) {
        return (int) Math.exp(random.nextDouble() * Math.log(messagesPerRound()));
    }

    /** Prints a progress line with the time of day. */
    public static void log(String line) {
        System.out.println("campaign: " + LocalTime.now(ZoneId.systemDefault()).withNano(0) + " " + line);
    }

    /** Prints a row of the results table, and appends it to the results file. */
    public static void recordResult(String scenario, int rounds, String seed, String outcome) {
        String row = "| " + scenario + " | " + rounds + " | " + seed + " | " + outcome + " |";
        log(row);
        try {
            Files.createDirectories(RESULTS.getParent());
            Files.writeString(RESULTS, row + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
