package io.reprise.broker.web.openapi;

import io.reprise.broker.model.management.Statistic;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Supplies the descriptions of attributes that are not settings. They come from the Javadoc of the statistics records
 * and from {@code field-texts.properties}, which takes precedence.
 */
final class AttributeDescriptions {
    private static final Path MODEL =
            Path.of("..", "broker-model", "src", "main", "java", "io", "reprise", "broker", "model");
    private static final Path WEB = Path.of("src", "main", "java", "io", "reprise", "broker", "web");

    /** The source files of the statistics records, by the schema that exposes them. */
    private static final Map<String, List<Path>> RECORDS = Map.of(
            "MonitorMsgVpn",
            List.of(MODEL.resolve("management/VpnStatistics.java"), MODEL.resolve("live/LiveStatistics.java")),
            "MonitorMsgVpnQueue",
            List.of(
                    MODEL.resolve("management/EndpointStatistics.java"),
                    WEB.resolve("management/endpoint/ConditionFields.java"),
                    WEB.resolve("management/endpoint/EndpointReplayStatistics.java")),
            "MonitorMsgVpnTopicEndpoint",
            List.of(
                    MODEL.resolve("management/EndpointStatistics.java"),
                    WEB.resolve("management/endpoint/ConditionFields.java"),
                    WEB.resolve("management/endpoint/EndpointReplayStatistics.java")),
            "MonitorMsgVpnReplayStatus",
            List.of(
                    MODEL.resolve("management/EndpointStatistics.java"),
                    WEB.resolve("management/endpoint/EndpointReplayStatistics.java")),
            "MonitorMsgVpnRestDeliveryPoint",
            List.of(MODEL.resolve("management/PushStatistics.java")),
            "MonitorMsgVpnRestDeliveryPointRestConsumer",
            List.of(MODEL.resolve("management/PushStatistics.java")),
            "MonitorMsgVpnRestDeliveryPointQueueBinding",
            List.of(MODEL.resolve("management/PushStatistics.java")));

    private static final Pattern PARAMETER =
            Pattern.compile("\\* @param (\\w+) (.*?)(?=\\n \\* @param|\\n \\*/)", Pattern.DOTALL);
    private static final Map<String, String> TEXTS = read();

    private AttributeDescriptions() {}

    static String of(String schema, String attribute) {
        String specific = TEXTS.get(schema + "." + attribute);
        String text = specific == null ? TEXTS.get(attribute) : specific;
        if (text == null) {
            throw new AssertionError(
                    "attribute " + attribute + " of " + schema
                            + " has no description: add a line to field-texts.properties beside AttributeDescriptions, or its record to RECORDS there");
        }
        return text;
    }

    private static Map<String, String> read() {
        Map<String, String> texts = new HashMap<>();
        try {
            for (Map.Entry<String, List<Path>> records : RECORDS.entrySet()) {
                for (Path file : records.getValue()) {
                    Matcher parameter = PARAMETER.matcher(Files.readString(file));
                    while (parameter.find()) {
                        texts.put(records.getKey() + "." + parameter.group(1), sentence(parameter.group(2)));
                    }
                }
            }
            for (Statistic statistic : Statistic.values()) {
                for (String schema : List.of("MonitorMsgVpn", "MonitorMsgVpnQueue", "MonitorMsgVpnTopicEndpoint")) {
                    texts.putIfAbsent(schema + "." + statistic.attribute(), statistic.text());
                }
            }
            Properties overrides = new Properties();
            try (InputStream file = AttributeDescriptions.class.getResourceAsStream("field-texts.properties")) {
                overrides.load(Objects.requireNonNull(file));
            }
            overrides.forEach((name, text) -> texts.put(name.toString(), text.toString()));
            return texts;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String sentence(String javadoc) {
        String text = javadoc.replaceAll("\\s*\\n \\*\\s*", " ")
                .replaceAll("\\{@\\w+ ([^}]*)}", "$1")
                .trim();
        return Segment.capitalised(text) + (text.endsWith(".") ? "" : ".");
    }
}
