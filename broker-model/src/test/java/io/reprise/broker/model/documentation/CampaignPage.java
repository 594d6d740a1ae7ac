package io.reprise.broker.model.documentation;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.testing.Seeds;
import java.util.Locale;

/**
 * The tables of docs/design/campaigns.md. A campaign reports here after its last assertion. Its rows are printed, and with
 * {@code -Pcampaign -Dreprise.docs=write} they also replace its earlier rows on the page.
 */
public final class CampaignPage {

    /** Tags a test of the regular stages whose long form has a row on the page, and so belongs to the release step. */
    public static final String LONG_FORM = "long-form";

    private CampaignPage() {}

    /** Reports a campaign's row, and adds the seed and the build to it. */
    public static void report(String campaign, String size, String result) {
        BuildInfo build = BuildInfo.current();
        String version = build.version() + ", `" + build.commit() + "`";
        report(new MarkdownTable("Campaign", "Size", "Seed", "Version", "Result")
                .row(campaign, size, String.valueOf(Seeds.seed()), version, result));
    }

    /** Reports rows of the page's table that has the same titles. */
    public static void report(MarkdownTable rows) {
        System.out.print(rows);
        if (Boolean.getBoolean("campaign.longForm")) {
            CheckedInDocument.named("design/campaigns.md").updateIfWriting(rows::mergeInto);
        }
    }

    /** Formats numbers as the manual does, whatever the machine's locale is. */
    public static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
