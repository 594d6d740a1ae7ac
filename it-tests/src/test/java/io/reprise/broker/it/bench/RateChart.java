package io.reprise.broker.it.bench;

import java.util.Locale;

/** An SVG chart with one pair of bars per row. Rates differ a hundredfold, so each pair has its own scale. */
final class RateChart {
    private static final String REPRISE_COLOR = "#0b6bcb";
    private static final String OTHER_COLOR = "#a3acb7";
    private static final int TOP = 64;
    private static final int ROW_HEIGHT = 40;
    private static final int BAR_LEFT = 400;
    private static final int BAR_WIDTH = 340;

    private final String otherName;
    private final StringBuilder shapes = new StringBuilder();
    private int bottom = TOP;

    RateChart(String otherName) {
        this.otherName = otherName;
        bar(16, 14, REPRISE_COLOR, "Reprise");
        bar(32, 14, OTHER_COLOR, otherName);
    }

    void add(Report.Row row, String workload) {
        shapes.append(String.format(Locale.ROOT, """
                <g transform="translate(16 %d)"><text y="12" font-weight="bold">%s</text><text y="27">%s</text>
                <text x="848" y="20" font-size="15" font-weight="bold" text-anchor="end">%.1f ×</text></g>
                """, bottom, row.name(), workload, row.ratio()));
        double ours = row.reprise().median();
        double theirs = row.other().median();
        double scale = BAR_WIDTH / Math.max(ours, theirs);
        bar(bottom, ours * scale, REPRISE_COLOR, String.format(Locale.ROOT, "%,.0f", ours));
        bar(bottom + 15, theirs * scale, OTHER_COLOR, String.format(Locale.ROOT, "%,.0f", theirs));
        bottom += ROW_HEIGHT;
    }

    String svg() {
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" width="880" viewBox="0 0 880 %d" role="img" font-family="sans-serif" font-size="12" fill="#1f2328">
                <title>Messages per second of Reprise and %s</title>
                <rect width="100%%" height="100%%" fill="#fff"/>
                <text x="16" y="28" font-size="16" font-weight="bold">Persistent messages per second</text>
                <text x="16" y="45">Medians. Each row has its own scale.</text>
                %s</svg>
                """, bottom + 8, otherName, shapes);
    }

    private void bar(int top, double width, String color, String label) {
        shapes.append(
                String.format(Locale.ROOT, """
                <rect x="%d" y="%d" width="%.1f" height="14" fill="%s"/><text x="%.1f" y="%d">%s</text>
                """, BAR_LEFT, top, width, color, BAR_LEFT + width + 6, top + 11, label));
    }
}
