package io.reprise.broker.model.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MarkdownTableTest {
    private static final String PAGE = """
            | Campaign | Result |
            |---|--:|
            | Kills of the database | 1 |
            | Kills | 2 |

            | Campaign | Method |
            |---|---|
            | Kills | kill -9 |
            """;

    @Test
    void mergeReplacesOnlyTheRowWithTheSameNameInTheTableWithTheSameTitles() {
        MarkdownTable rows = new MarkdownTable("Campaign", "Result").row("Kills", "$3");

        assertThat(rows.mergeInto(PAGE)).isEqualTo(PAGE.replace("| Kills | 2 |", "| Kills | $3 |"));
    }

    @Test
    void mergeAppendsANewRow() {
        MarkdownTable rows = new MarkdownTable("Campaign", "Method").row("Upgrade", "deploy");

        assertThat(rows.mergeInto(PAGE)).isEqualTo(PAGE + "| Upgrade | deploy |\n");
    }

    @Test
    void mergeFailsIfThePageLacksTheTable() {
        assertThatThrownBy(() -> new MarkdownTable("Fault", "Owner").mergeInto(PAGE))
                .hasMessageContaining("| Fault | Owner |");
    }
}
